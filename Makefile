# `make help` lists what there is. Everything a target lacks it installs, and says so.
SHELL := /bin/sh
.DEFAULT_GOAL := help

# The newest JDK from 25 on that this machine has; JAVA_HOME wins when it is one.
JDK := $(shell tools/find-jdk)
export JAVA_HOME := $(JDK)
export SIAGA_CACHE ?= /var/cache/siaga
MVN := mvn -B -ntp

.PHONY: help
help: ## This list
	@awk -F ':.*## ' '/^##@/ {printf "\n%s\n", substr($$0, 5)} /^[a-z][a-z-]*:.*## / {printf "  %-18s %s\n", $$1, $$2}' $(MAKEFILE_LIST)

.PHONY: jdk
jdk:
	@test -n "$(JDK)" || { echo "Siaga needs a JDK 25 or newer: none found in JAVA_HOME, /usr/lib/jvm, /opt or on the PATH." >&2; exit 1; }

.PHONY: preflight
preflight:
	@tools/preflight

##@ Build
.PHONY: tools
tools: ## Install what the lab runs: control plane, Patroni, PostgreSQL (5 to 15 minutes the first time)
	@tools/install

.PHONY: package
package: jdk ## Build the operator into target/quarkus-app, and its bill of materials (CycloneDX) target/siaga.cdx.json
	$(MVN) package -DskipTests -Dsbom

.PHONY: crds
crds: package ## Generate crds/ from the Java types
	cp target/crds/*.yml crds/

PACKAGING = $(shell tools/install packaging | sed -n 's/^SIAGA_PACKAGING=//p')
VERSION = $(shell sed -n 's|^  <version>\(.*\)</version>|\1|p' pom.xml | head -1)

.PHONY: chart
chart: ## Make the Helm chart target/siaga-VERSION.tgz from config/
	@tools/chart $(VERSION)
	@"$(PACKAGING)/helm" package target/chart/siaga -d target

JAVA_OF_TESTS = "$(JDK)/bin/java" -XX:TieredStopAtLevel=1 --sun-misc-unsafe-memory-access=allow -Djava.util.logging.manager=org.jboss.logmanager.LogManager -cp "target/test-classes:target/classes:$$(cat target/test.classpath)"
JAVA_OF_HISTORIES = "$(JDK)/bin/java" --add-exports java.base/jdk.internal.vm=ALL-UNNAMED -XX:+UseSerialGC -Xmx512m \
	  -cp "target/test-classes:target/classes:$$(cat target/test.classpath)"

HEAP = 256m
IN_SANDBOX = tools/sandbox/run "$(JDK)/bin/java" -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Xmx$(HEAP) --enable-native-access=ALL-UNNAMED --sun-misc-unsafe-memory-access=allow \
	  -Djava.util.logging.manager=org.jboss.logmanager.LogManager \
	  -cp "$(CURDIR)/target/test-classes:$(CURDIR)/target/classes:$$(cat target/test.classpath)"

target/test.classpath: pom.xml
	@mkdir -p target
	@$(MVN) -q dependency:build-classpath -Dmdep.outputFile=$@ -DincludeScope=test

.PHONY: bundle
bundle: jdk target/test.classpath ## Generate bundle/, for the Operator Lifecycle Manager, from config/ and crds/, and validate it
	@$(MVN) -q test-compile
	@rm -rf bundle
	@$(JAVA_OF_TESTS) dev.siaga.install.BundleMain $(VERSION:-SNAPSHOT=) bundle
	@said=$$("$(PACKAGING)/operator-verify" manifests bundle 2>&1) || true; \
	  test -z "$$said" || { echo "$$said" >&2; exit 1; } # its exit code is 0 whatever it finds
	@echo "bundle/ is valid"

.PHONY: api-reference
api-reference: jdk target/test.classpath ## Write docs/api.md from crds/
	@$(MVN) -q test-compile
	@$(JAVA_OF_TESTS) dev.siaga.install.ApiReferenceMain crds docs/api.md

.PHONY: bundle-fresh
bundle-fresh: jdk target/test.classpath
	@rm -rf target/bundle
	@$(JAVA_OF_TESTS) dev.siaga.install.BundleMain $(VERSION:-SNAPSHOT=) target/bundle
	@diff -r bundle target/bundle || { echo "bundle/ is stale: run 'make bundle' and commit." >&2; exit 1; }

.PHONY: format
format: jdk ## Format the Java code
	$(MVN) spotless:apply

# Quarkus writes its generated classes in another order at each build: what hasn't changed isn't built again.
target/quarkus-app/quarkus-run.jar: pom.xml $(shell find src/main crds config/admission config/base config/components/cloudnativepg config/guards config/manager config/quorum config/rbac -type f)
	$(MVN) -q package -DskipTests
	@touch $@

target/siaga.cdx.json: pom.xml
	@$(MVN) -q -Dsbom cyclonedx:makeBom

# With AOT=no neither the lab's tools nor a sandbox are needed, and the image starts slower. BASE=REGISTRY/NAME:TAG is an image with a JVM 25 on its PATH.
AOT ?= yes
BASE ?= target/image/base
REVISION = $(shell git rev-parse HEAD 2>/dev/null || echo unknown)
REVISION_TIME = $(shell git log -1 --format=%ct 2>/dev/null || echo 1)

.PHONY: image
image: jdk target/test.classpath target/quarkus-app/quarkus-run.jar ## The image as an OCI archive, target/image/siaga.tar, without Docker (BASE=, AOT=no; docs/install.md)
	@$(MVN) -q test-compile
	$(if $(filter target/image/base,$(BASE)),@tools/image-base "$(JDK)" target/image/base)
	$(if $(filter yes,$(AOT)),@tools/install >/dev/null)
	@$(if $(filter yes,$(AOT)),$(IN_SANDBOX),$(JAVA_OF_TESTS)) dev.siaga.image.ImageMain target/image "$(BASE)" $(VERSION:-SNAPSHOT=) $(REVISION) $(REVISION_TIME) $(AOT)

# Without march it would need a processor of the last ten years.
.PHONY: native
native: jdk ## The operator as a native executable, by GraalVM 25 or in a container (CONTRIBUTING.md)
	@tools/native "$(JDK)" $(MVN) package -DskipTests -Dquarkus.native.enabled=true -Dquarkus.package.jar.enabled=false -Dquarkus.native.march=compatibility

EXECUTABLE ?= $(or $(SIAGA_NATIVE),target/siaga-$(VERSION)-runner)
NEED_EXECUTABLE = [ -x "$(EXECUTABLE)" ] || { echo "no native executable at $(EXECUTABLE): run 'make native', or name yours in EXECUTABLE=" >&2; exit 1; }

.PHONY: native-image
native-image: jdk target/test.classpath ## The image with the native executable that make native built (EXECUTABLE=) instead of a JVM, target/image/siaga-native.tar
	@$(NEED_EXECUTABLE)
	@$(MVN) -q test-compile
	@tools/image-base native target/image/native-base >/dev/null
	@$(JAVA_OF_TESTS) dev.siaga.image.ImageMain target/image target/image/native-base $(VERSION:-SNAPSHOT=) $(REVISION) $(REVISION_TIME) "$(EXECUTABLE)"

RELEASE = $(VERSION:-SNAPSHOT=)

.PHONY: release-files
release-files: jdk target/test.classpath target/quarkus-app/quarkus-run.jar target/siaga.cdx.json bundle-fresh ## What a release publishes beside its image: install YAML, chart, bundle, kubectl plugin, krew manifest, bill of materials, in target/release (IMAGE=REGISTRY/siaga: the image that they pull; EXECUTABLES="amd64=FILE arm64=FILE": plugins without Java)
	@rm -rf target/release && mkdir -p target/release/kustomize
	@tools/plugin $(RELEASE) $(REVISION_TIME) target/release $(EXECUTABLES)
	@"$(PACKAGING)/validate-krew-manifest" -manifest target/release/siaga.yaml -skip-install
	@tools/chart $(RELEASE) target/chart/release/siaga && "$(PACKAGING)/helm" package target/chart/release/siaga -d target/release >/dev/null
	@echo 'resources: [../../../config/base]' >target/release/kustomize/kustomization.yaml
	@test -z "$(IMAGE)" || echo 'images: [{name: ghcr.io/siaga-dev/siaga, newName: "$(IMAGE)", newTag: "$(RELEASE)"}]' >>target/release/kustomize/kustomization.yaml
	@kubectl=$$(tools/install | sed -n 's/^SIAGA_CONTROLPLANE=//p')/kubectl && $$kubectl kustomize target/release/kustomize >target/release/siaga-install-$(RELEASE).yaml
	@rm -r target/release/kustomize
	@$(JAVA_OF_TESTS) dev.siaga.install.BundleMain $(RELEASE) target/release/bundle $(IMAGE)
	@tar --create --sort=name --mtime=@$(REVISION_TIME) --owner=0 --group=0 --numeric-owner -C target/release bundle | gzip -9n >target/release/siaga-bundle-$(RELEASE).tar.gz
	@rm -r target/release/bundle
	@cp target/siaga.cdx.json target/release/siaga-$(RELEASE).cdx.json
	@cd target/release && sha256sum * >SHA256SUMS && cat SHA256SUMS

.PHONY: workflows
workflows: ## Judge .github/workflows with actionlint
	@"$(PACKAGING)/actionlint" -shellcheck= && echo "workflows are sound"

SCRIPTS = $(shell git grep -lE '^\#!.*/(env )?(ba)?sh' -- . ':!*.java' ':!*.md')

.PHONY: scripts
scripts: ## Judge the shell scripts with shellcheck, and the typed guards with mypy
	@mypy --strict --no-error-summary --cache-dir target/mypy config/guards/keep-wal.py config/guards/lost-transactions.py src/main/resources/agent/socket-relay.py tools/nodes/images tools/nodes/*.py src/test/resources/lab/cloudnativepg/sidecar.py
	@shellcheck $(SCRIPTS) && echo "scripts are sound"

##@ Test
.PHONY: check
check: jdk ## Formatting, compiler warnings, architecture rules, licences of what is shipped, generated CRDs and bundle up to date, workflows, scripts
	$(MVN) spotless:check package -Dsbom -Dtest='*Architecture*' -Dsurefire.failIfNoSpecifiedTests=false
	@$(MAKE) --no-print-directory check-files

# The part of `make check` that Maven doesn't do. `make test` does it too.
.PHONY: check-files licences
check-files: licences crds-fresh bundle-fresh workflows scripts

licences: target/siaga.cdx.json
	@tools/check-licences $<

.PHONY: test-unit
test-unit: jdk ## The tests that need no processes
	$(MVN) test

# $(1): options of Maven; $(2): variables of what judges the rights; $(3): more tools that these tests need. All are installed first, since the tests' sandbox has no network.
# The line with + comes last: make -n would also run the lines after it.
define run-tests
@tools/install packaging conftest cert-manager percona zalando$(3) >/dev/null
@rm -rf target/audit
$(MVN) spotless:check verify -Dsbom -DskipITs=false$(1)
@$(JAVA_OF_HISTORIES) dev.siaga.simulation.SimulateMain 3900 100 3 2
+@$(MAKE) --no-print-directory check-files rights$(2)
endef

.PHONY: test
test: preflight image-bases target/test.classpath ## All of `make check`, unit tests, thousands of simulated histories, the demo, and failovers on three real cities (`make test-all` adds the long fault scenarios)
	$(call run-tests)

LABS ?= 1
.PHONY: test-all
test-all: preflight image-bases target/test.classpath ## All of `make test`, and the long fault scenarios: switchovers, partitions, step-downs, quorum faults (LABS= at once; docs/testing.md)
	@case "$(LABS)" in [1-9]) ;; *) echo "LABS is how many labs run at once: give a number from 1 to 9" >&2; exit 1 ;; esac
	@tools/earlier-release $(EARLIER) >/dev/null
	$(call run-tests, -DexcludedGroups=none -Dlabs=$(LABS), WHOLE=whole, tracing percona-operator flux cloudnativepg debezium backups)

NATIVE_UNIT = UnansweredTest,SloImportTest,ImportEncodingsTest,InstallOptionsTest,ListingTest,OtherCitiesTest
NATIVE_REAL = CliIT,DoctorIT,KubeconfigIT,LauncherIT,PageIT,RotationIT,IncidentRestartIT,UnfinishedStartIT,FailoverIT,NoMoveIT

.PHONY: test-native
test-native: image-bases target/test.classpath ## The plugin, the page, restarts and failovers, with the executable that make native built (EXECUTABLE=)
	@$(NEED_EXECUTABLE)
	@tools/install >/dev/null
	@SIAGA_NATIVE="$(EXECUTABLE)" $(MVN) verify -DskipITs=false -DexcludedGroups=none -Dtest=$(NATIVE_UNIT) -Dit.test=$(NATIVE_REAL)

.PHONY: image-bases
image-bases: jdk
	@tools/image-base "$(JDK)" target/image/base >/dev/null
	@tools/image-base native target/image/native-base >/dev/null

# What the tests asked of the API servers, against what config/rbac grants.
.PHONY: rights
rights: jdk target/test.classpath
	@$(JAVA_OF_TESTS) dev.siaga.lab.rights.RightsMain target/audit config/rbac $(WHOLE)

.PHONY: crds-fresh
crds-fresh:
	@diff -ru -x kustomization.yaml crds target/crds || { echo "crds/ is stale: run 'make crds' and commit." >&2; exit 1; }

include tools/lab.mk
