type: object
properties:
  fromAccountId: {type: integer}
  toAccountId: {type: integer}
  amount: {type: integer, maximum: 5}
  currency: {type: string, default: EUR}
  day: {type: string, format: date}
