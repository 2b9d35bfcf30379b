x-database: &database
  image: postgres:${POSTGRES_TAG:-15}
  restart: always

services:
  shop:
    <<: *database
    command: postgres -c "work_mem=5 MB" -c 'shop.currency=$$'
    environment:
      POSTGRES_DB: $DATABASE
      POSTGRES_USER:
      POSTGRES_PASSWORD: no
    volumes:
      - ./init:/docker-entrypoint-initdb.d:ro
      - data:/var/lib/postgresql/data
    depends_on:
      archive:
        condition: service_healthy
  archive:
    <<: *database
    env_file: archive.env
    environment:
      - POSTGRES_DB=archive
    ports:
      - 6544:5432
    healthcheck:
      test: pg_isready
  kafka:
    image: apache/kafka:4.4.0
    environment:
      KAFKA_NODE_ID: 1
      KAFKA_PROCESS_ROLES: broker,controller
      KAFKA_LISTENERS: PLAINTEXT://:9092,CONTROLLER://:9093
      KAFKA_ADVERTISED_LISTENERS: PLAINTEXT://localhost:9092
      KAFKA_CONTROLLER_LISTENER_NAMES: CONTROLLER
      KAFKA_CONTROLLER_QUORUM_VOTERS: 1@kafka:9093
      KAFKA_OFFSETS_TOPIC_REPLICATION_FACTOR: 1
      KAFKA_NUM_PARTITIONS: 3
    ports:
      - "9092:9092"
  cache:
    image: redis:7

volumes:
  data:
