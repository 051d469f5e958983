name: Newest Spring Boot

on:
  schedule:
    - cron: '43 3 * * 5'
  workflow_dispatch:

permissions:
  contents: read

jobs:
  private-members:
    runs-on: ubuntu-latest
    timeout-minutes: 30
    steps:
      - uses: actions/checkout@v6
      - uses: ./.github/actions/prepare
      # RELEASE includes milestones, so a removed member shows before its release.
      - name: Resolve the private members that simulations use
        run: |
          ./mvnw -B -N dependency:copy -DoutputDirectory=target/newest \
            '-Dartifact=org.springframework.boot:spring-boot-dependencies:RELEASE:pom'
          version=$(sed -n 's,^  <version>\(.*\)</version>,\1,p' target/newest/*.pom)
          echo "Spring Boot ${version:?}"
          ./mvnw -B -am -pl tests/compatibility/spring-boot-4 package "-Dsynod.boot.version=$version" \
            -Dtest=PrivateMembersTest -Dsurefire.failIfNoSpecifiedTests=false
