openapi: 3.1.0
servers: [{url: 'https://bank.example/{version}', variables: {version: {default: v1}}}]
security: [{jwt: []}]
paths:
  /customers/{id}:
    delete: {summary: Remove a customer}
  /accounts/{accountId}:
    delete: {summary: Close an account}
    put:
      summary: Edit an account
      requestBody: {$ref: '#/components/requestBodies/Account'}
  /transfers:
    post:
      summary: Transfer
      parameters: [{name: Idempotency-Key, in: header, required: true, schema: {type: string}}]
      requestBody: {content: {application/json: {schema: {$ref: 'parts/transfer.yaml'}}}}
  /accounts:
    post:
      summary: Open an account
      requestBody: {$ref: '#/components/requestBodies/Account'}
      responses:
        201: {content: {'*/*': {schema: {properties: {data: {$ref: '#/components/schemas/Account'}}}}}}
  /customers:
    post:
      summary: Add a customer
      requestBody: {content: {application/json: {example: {name: Zoë, since: 2020-01-02}}}}
  /carts/{cartId}:
    get:
      summary: Read a cart, whose id the client chooses
      parameters:
        - {name: cartId, in: path, required: true, schema: {type: string, format: uuid}}
        - {name: view, in: query, required: true, schema: {enum: [short, long]}}
        - {name: page, in: query, schema: {type: integer}}
  /auth/login:
    post:
      summary: Log in
      requestBody: {$ref: '#/components/requestBodies/Credentials'}
      responses: {200: {content: {application/json: {schema: {properties: {accessToken: {type: string}}}}}}}
  /auth/register:
    post:
      summary: Register
      requestBody: {$ref: '#/components/requestBodies/Credentials'}
components:
  securitySchemes: {jwt: {type: http, scheme: bearer}}
  requestBodies:
    Account: {content: {application/json: {schema: {$ref: '#/components/schemas/Account'}}}}
    Credentials: {content: {application/json: {schema: {properties: {email: {}, password: {}}}}}}
  schemas:
    Account:
      allOf:
        - properties:
            id: {type: integer}
            customerId: {type: [integer, 'null']}
            iban: {type: string, readOnly: true}
            linked: {$ref: '#/components/schemas/Account'}
        - properties:
            label: {type: string, minLength: 9}
            branch: {type: string, pattern: '^[A-Z]{2}-\d{3}$'}
            limit: {type: number, exclusiveMinimum: 500}
