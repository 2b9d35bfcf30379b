# Linux with all that Heddle needs: a JDK, Maven, PostgreSQL, and a C compiler for the library that PostgreSQL preloads.
#
#     docker build -t heddle - < Dockerfile
#     docker run --rm -it --init -v "$PWD:/work" -v heddle-home:/home/heddle heddle
#
# The volume keeps Maven's downloads and Heddle's cache. PostgreSQL need not be running, because Heddle starts its own.
FROM debian:13

RUN apt-get update \
    && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends \
        ca-certificates gcc git libc6-dev openjdk-25-jdk-headless postgresql \
    && rm -rf /var/lib/apt/lists/*

# Debian's Maven is too old.
COPY --from=maven:3.10-eclipse-temurin-25 /usr/share/maven /opt/maven
RUN ln -s /opt/maven/bin/mvn /usr/local/bin/mvn

RUN useradd --create-home --shell /bin/bash heddle

# In the default locale, a JVM cannot open files with non-ASCII names.
ENV LANG=C.UTF-8
USER heddle
WORKDIR /work
CMD ["bash"]
