name: Toolchain
description: Puts JDK 25 and Maven 3.10 on the PATH. An older Maven must be installed, which downloads the new one.
runs:
  using: composite
  steps:
    - uses: actions/setup-java@v5
      with:
        distribution: temurin
        java-version: 25
    - shell: bash
      env:
        VERSION: 3.10.3
      run: |
        cd "$RUNNER_TEMP"
        mvn -B -ntp org.apache.maven.plugins:maven-dependency-plugin:3.11.0:unpack \
          "-Dartifact=org.apache.maven:apache-maven:$VERSION:tar.gz:bin" -DoutputDirectory=.
        echo "$PWD/apache-maven-$VERSION/bin" >>"$GITHUB_PATH"
