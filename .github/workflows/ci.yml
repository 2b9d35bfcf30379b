name: CI

on:
  push:
    branches: [main]
  pull_request:

permissions:
  contents: read

concurrency:
  # A push to main is never cancelled, because the next one does not run the jobs of its changes.
  group: ci-${{ github.event.pull_request.number || github.sha }}
  cancel-in-progress: true

jobs:
  landing:
    uses: ./.github/workflows/jobs.yml
    with:
      names: '["landing"]'

  # The scripts in .ci need Linux, so this job lists its own steps. "status" should need it once it has passed.
  macos:
    runs-on: macos-15
    timeout-minutes: 45
    steps:
      - uses: actions/checkout@11d5960a326750d5838078e36cf38b85af677262 # v4.4.0
      - uses: actions/setup-java@cf277c60eb25467037889841efdb72551f06f6c3 # v4.9.1
        with:
          distribution: temurin
          java-version: 25
          cache: maven
      - run: .ci/install-maven "$RUNNER_TEMP/maven" >> "$GITHUB_PATH"
      - name: The README's search, which must find its bug
        run: |
          status=0
          ./heddle fuzz raft --bug raft-45 --seed 1 || status=$?
          test "$status" = 10
      - name: The quick tests
        run: mvn -B -ntp verify
      - name: The inventory of the JDK, and its rewritten classes
        run: >
          mvn -B -ntp -pl simulator/jvm -am -Dtest=BoundaryTest,RewrittenJdkTest -Dtest.tier=long
          -Dsurefire.failIfNoSpecifiedTests=false test
      - if: failure()
        uses: actions/upload-artifact@ea165f8d65b6e75b540449e92b4886f43607fa02 # v4.6.2
        with:
          name: reports-macos
          path: '**/target/surefire-reports'

  # The one check that branch protection requires. It always runs, because GitHub counts a skipped job as passed.
  status:
    needs: landing
    if: always()
    runs-on: ubuntu-24.04
    steps:
      - run: test '${{ needs.landing.result }}' = success
