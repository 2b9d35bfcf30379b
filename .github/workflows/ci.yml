name: CI

on:
  push:
    branches: [main]
  pull_request:
  workflow_call:

permissions:
  contents: read

concurrency:
  group: ci-${{ github.ref }}
  cancel-in-progress: true

jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@v4
      - uses: actions/setup-java@v4
        with:
          distribution: temurin
          # The last one is the default.
          java-version: |
            25
            17
          cache: maven
      - run: NEWEST_JDK=$JAVA_HOME_25_X64 .ci/run
      # For a tag, the release does this, against the version before its own.
      - if: vars.RELEASE_REPOSITORY != '' && github.ref_type != 'tag'
        run: release/check-api "$REPOSITORY"
        env:
          REPOSITORY: ${{ vars.RELEASE_REPOSITORY }}
      - if: failure()
        uses: actions/upload-artifact@v4
        with:
          name: test-reports
          path: '**/target/surefire-reports'
