# The krew manifest of a release: tools/plugin fills VERSION in, and adds the platforms.
apiVersion: krew.googlecontainertools.github.com/v1alpha2
kind: Plugin
metadata:
  name: siaga
spec:
  version: vVERSION
  homepage: https://placeholder.example.org/siaga
  shortDescription: See and steer PostgreSQL estates over several cities
  description: |
    Shows the cities of an estate that Siaga keeps, who is primary and what is wrong; explains decisions and what the loss of a city would
    lead to; moves the primary, fences a city, runs drills; declares incidents and follows them to the postmortem; examines an estate
    before it is trusted, and writes the manifests for Patroni clusters that are there already.
  caveats: |
    Except on Linux for amd64 and arm64, it needs Java 25 on the PATH or in JAVA_HOME.
  platforms:
