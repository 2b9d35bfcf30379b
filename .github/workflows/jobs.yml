# Runs .ci/run on one machine for each name. .ci/jobs.sh lists the jobs.
name: Jobs

on:
  workflow_call:
    inputs:
      names:
        description: a JSON list of jobs, or of "landing"
        type: string
        required: true

permissions:
  contents: read

defaults:
  run:
    shell: bash

jobs:
  run:
    name: ${{ matrix.job }}
    runs-on: ubuntu-24.04
    timeout-minutes: 90
    strategy:
      fail-fast: false
      matrix:
        job: ${{ fromJSON(inputs.names) }}
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262 # v4.4.0
        # The history decides the jobs of a landing.
        with: { fetch-depth: 0 }
      - uses: actions/setup-java@cf277c60eb25467037889841efdb72551f06f6c3 # v4.9.1
        with:
          distribution: temurin
          # The last one is the default. Some jobs check that Heddle refuses the other.
          java-version: |
            17
            25
          cache: maven
      - uses: actions/setup-node@49933ea5288caeca8642d1e84afbd3f7d6820020 # v4.4.0
        with: { node-version: 26 }
      - run: .ci/install-maven "$RUNNER_TEMP/maven" >> "$GITHUB_PATH"
      # .ci/kills and checks/network/run need user namespaces, which Ubuntu 24.04 restricts.
      - run: sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0
      # checks/ways-in/run installs Gradle and sbt with micromamba, and the job newest-postgres its server.
      - run: |
          "$CONDA/bin/conda" create -q -y -p "$RUNNER_TEMP/mamba" --override-channels -c conda-forge micromamba
          echo "$RUNNER_TEMP/mamba/bin" >> "$GITHUB_PATH"
      - run: OLDER_JDK=$JAVA_HOME_17_X64 .ci/run "$JOB"
        env:
          JOB: ${{ matrix.job }}
          LANDING_BASE: ${{ github.event.pull_request.base.sha || github.event.before }}
      # For a tag, the release does this, against the version before its own.
      - if: matrix.job == 'landing' && vars.RELEASE_REPOSITORY != ''
        run: tools/release/check-api "$REPOSITORY"
        env:
          REPOSITORY: ${{ vars.RELEASE_REPOSITORY }}
      - if: failure()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: reports-${{ matrix.job }}
          path: |
            **/target/surefire-reports
            checks/scoreboard/target/runs
