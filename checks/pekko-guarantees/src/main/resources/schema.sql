CREATE TABLE copied (number INT NOT NULL);

-- The tables in which Pekko Projection keeps its progress.
CREATE TABLE pekko_projection_offset_store (
  projection_name VARCHAR(255), projection_key VARCHAR(255), current_offset VARCHAR(255) NOT NULL,
  manifest VARCHAR(4) NOT NULL, mergeable BOOLEAN NOT NULL, last_updated BIGINT NOT NULL,
  PRIMARY KEY (projection_name, projection_key));
CREATE TABLE pekko_projection_management (
  projection_name VARCHAR(255), projection_key VARCHAR(255), paused BOOLEAN NOT NULL, last_updated BIGINT NOT NULL,
  PRIMARY KEY (projection_name, projection_key));
