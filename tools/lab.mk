# The part of the Makefile for demos, faults, benchmarks and campaigns.
##@ Lab
RUN ?= run/lab
# The release from which the upgrade is tested.
EARLIER = 202e1d7d

# What Siaga's image is built on. It needs the network, and the lab's sandbox has none.
.PHONY: image-base
image-base: jdk
	@tools/image-base $(if $(SIAGA_NATIVE),native target/image/native-base,"$(JDK)" target/image/base) >/dev/null

# Compiled again only after a change, so that a try is up within a minute.
TRY = target/test-classes/dev/siaga/lab/tryout/TryMain.class
$(TRY): target/quarkus-app/quarkus-run.jar $(shell find src/lab src/make src/test/java -name '*.java')
	@$(MVN) -q test-compile
	@touch $@

.PHONY: try
try: jdk target/test.classpath $(TRY) ## Try manifests in one city: FILE=my.yaml says whether they are right, and who would be told of what; without FILE the city stays until Ctrl-C
	@tools/install >/dev/null
	@$(IN_SANDBOX) dev.siaga.lab.tryout.TryMain $(RUN) "$$FILE"

# A demo prints only its own steps. $(1): more arguments of tools/install.
define prepare-demo
@tools/quietly target/logs/install.log "Installing the lab's tools, which takes 5 to 20 minutes the first time" tools/install $(1)
@tools/quietly target/logs/image-base.log "Making the base of Siaga's image" $(MAKE) image-base
@tools/quietly target/logs/classpath.log "Fetching the Java libraries" $(MAKE) target/test.classpath
@tools/quietly target/logs/build.log "Building Siaga" $(MVN) package -DskipTests
endef

.PHONY: demo
demo: preflight ## Jakarta loses power under load, another city takes over, Jakarta rejoins (KEEP=1 leaves the cities running; CITIES=2: with a witness; PROFILE=standard: a longer lease; MAKER=zalando, percona or cloudnativepg: databases that their operators make)
	@case "$(CITIES)" in 2 | 3) ;; *) echo "CITIES must be 2 or 3 for the demo" >&2; exit 1 ;; esac
	$(call prepare-demo,$(MAKER:percona=percona-operator))
	@$(IN_SANDBOX) dev.siaga.lab.estate.DemoMain $(RUN) $(if $(KEEP),keep) $(CITIES) $(MAKER) $(PROFILE)

.PHONY: fault
fault: HEAP = 768m
fault: jdk $(if $(NAME),preflight image-base) target/test.classpath ## One fault on three real cities, by itself: NAME=power-cut; without a name lists all
	@$(MVN) -q $(if $(NAME),package -DskipTests,test-compile)
	@$(JAVA_OF_TESTS) dev.siaga.lab.estate.FaultMain $(if $(NAME),find "$(NAME)")
	$(if $(NAME),@tools/install $(if $(filter traced-%,$(NAME)),tracing) $(if $(filter change-capture,$(NAME)),debezium) $(if $(filter point-in-time major-upgrade%,$(NAME)),backups) $(if $(filter zalando-%,$(NAME)),zalando) $(if $(filter percona-%,$(NAME)),percona-operator) $(if $(filter cloudnativepg-%,$(NAME)),cloudnativepg) $(if $(findstring gitops,$(NAME)),flux) >/dev/null)
	$(if $(filter upgrade,$(NAME)),@tools/earlier-release $(EARLIER) >/dev/null)
	$(if $(NAME),@$(IN_SANDBOX) dev.siaga.lab.estate.FaultMain play "$(NAME)")

# The tests of Patroni start Quarkus, which looks for Maven's settings in Maven's own folder.
PATRONI_FACTS = $(IN_SANDBOX) -Dmaven.home="$$(mvn -v | sed -n 's/^Maven home: //p')" dev.siaga.lab.FactsMain patroni-$(1) dev.siaga.adapter.patroni.PatroniFactsIT dev.siaga.adapter.patroni.SlowStartFactsIT
OLDER_PATRONI = 4.0.11

.PHONY: facts
facts: HEAP = 1g
facts: jdk target/test.classpath target/quarkus-app/quarkus-run.jar ## What Siaga takes for granted of etcd and Patroni, tried on real ones: etcd 3.5 (tools/etcd35/go.mod) and 3.6, Patroni 4.1 and 4.0
	@tools/install >/dev/null
	@tools/install patroni-$(OLDER_PATRONI) >/dev/null
	@$(MVN) -q test-compile
	@ETCD_FOLDER="$$(tools/etcd35/install)" && export ETCD_FOLDER && $(IN_SANDBOX) dev.siaga.lab.FactsMain etcd-3.5 dev.siaga.adapter.etcd.EtcdFactsIT
	@$(IN_SANDBOX) dev.siaga.lab.FactsMain etcd-3.6 dev.siaga.adapter.etcd.EtcdFactsIT
	@PATRONI= $(call PATRONI_FACTS,4.1)
	@PATRONI=$(OLDER_PATRONI) $(call PATRONI_FACTS,4.0)

.PHONY: facts-cloudnativepg
facts-cloudnativepg: jdk target/test.classpath ## Which means stop a primary of CloudNativePG when a permit ends, tried with the real operator
	@tools/install cloudnativepg >/dev/null
	@$(MVN) -q test-compile
	@$(IN_SANDBOX) dev.siaga.lab.FactsMain cloudnativepg dev.siaga.lab.cloudnativepg.CloudNativePgFactsIT

.PHONY: demo-incident
demo-incident: preflight ## Orders fail in Bandung: page, escalation, postmortem, with kubectl (KEEP=1 leaves the cities running)
	$(call prepare-demo)
	@$(IN_SANDBOX) dev.siaga.lab.estate.IncidentDemoMain $(RUN) $(if $(KEEP),keep)

.PHONY: demo-scenarios
demo-scenarios: preflight ## The six scenarios of the design, judged by writers, readers and customers in every city (KEEP=1 leaves the cities running)
	$(call prepare-demo)
	@$(IN_SANDBOX) dev.siaga.lab.estate.ScenariosDemoMain $(RUN) $(if $(KEEP),keep)

# What is measured starts as the image does: from a cache of all that an operator loads.
CACHED = test -n "$(SIAGA_NATIVE)" || test target/operator.aot -nt target/quarkus-app/quarkus-run.jar || $(IN_SANDBOX) dev.siaga.lab.FactsMain operator-cache dev.siaga.incident.OperatorCacheIT

RUNS ?= 3
.PHONY: bench-failover
bench-failover: preflight image-base target/test.classpath ## Every fault on Siaga and on one Patroni cluster stretched over the same cities, RUNS= rounds, SCENARIO= for some, LOAD=pgbench with load and distance, at RATE= or the highest steady one, SIZE=large with 1.5 GB and fsync (docs/performance.md)
	@tools/install >/dev/null
	@$(MVN) -q package -DskipTests
	@$(IN_SANDBOX) dev.siaga.lab.estate.BenchMain $(RUN) $(RUNS) "$(LOAD)" $(or $(RATE),0) "$(SIZE)" $(SCENARIO)

SLOS ?= 1000
.PHONY: bench-slo
bench-slo: jdk target/test.classpath ## SLOS= ServiceSLOs on one operator: what they cost, and how soon a crossing is an Incident (docs/performance.md)
	@tools/install >/dev/null
	@$(MVN) -q package -DskipTests
	@$(IN_SANDBOX) dev.siaga.lab.slo.SloBenchMain $(RUN) $(SLOS)

ROUNDS ?= 7
.PHONY: bench-start
bench-start: $(if $(SIAGA_NATIVE),native-image,image) ## How soon the image's operator is ready, and its memory, ROUNDS= times: with the AOT cache and without, or the executable SIAGA_NATIVE= (docs/performance.md)
	@tools/install >/dev/null
	@$(IN_SANDBOX) dev.siaga.image.StartBenchMain $(RUN) target/image/siaga$(if $(SIAGA_NATIVE),-native).tar $(ROUNDS)

ESTATES ?= 1000
STANDBY ?= 0
SHARDS ?= 1
REPLICATION ?= Asynchronous
.PHONY: bench-scale
bench-scale: jdk target/test.classpath ## ESTATES= estates on SHARDS= operators, STANDBY= of them with their primary elsewhere, also with REPLICATION=Synchronous: how evenly permits are renewed, and what that costs (docs/performance.md)
	@tools/install kwok >/dev/null
	@$(MVN) -q package -DskipTests
	@$(CACHED)
	@$(IN_SANDBOX) dev.siaga.lab.scale.ScaleBenchMain $(RUN) $(ESTATES) $(STANDBY) "$(REPLICATION)" $(SHARDS)

.PHONY: bench-commands
bench-commands: jdk target/test.classpath ## How long kubectl siaga and the status page take with 1 and 100 estates, a million lost transactions and 1,000 SLOs (docs/performance.md)
	@tools/install kwok >/dev/null
	@$(MVN) -q package -DskipTests
	@rm -rf $(RUN)/plugin-cache
	@$(IN_SANDBOX) dev.siaga.lab.scale.CommandsBenchMain $(RUN) 1 1000 1
	@$(IN_SANDBOX) dev.siaga.lab.scale.CommandsBenchMain $(RUN) 100 1000000 1000

SEEDS ?= 1000
FIRST ?= 1
CITIES ?= 3
THREADS ?= 2
.PHONY: simulate
simulate: jdk target/test.classpath ## SEEDS= simulated histories of the whole protocol from seed FIRST= on, for CITIES=2 to 5 (SEEDS=1 tells one; ENGINE=cloudnativepg or patroni_without_agent, PROFILE=fast, MUTANT=, FAULTS=, such as USUAL,CITIES_CHANGED; COMMITS=WAIT or ALONE: by default half of each)
	@$(MVN) -q test-compile
	@$(JAVA_OF_HISTORIES) -Dsiaga.simulate.profile=$(PROFILE) dev.siaga.simulation.SimulateMain $(SEEDS) $(FIRST) $(CITIES) $(THREADS) "$(MUTANT)" "$(FAULTS)" "$(COMMITS)" "$(ENGINE)"

MINUTES ?= 30
SEED ?= 1
CHAOS ?= run/lab/chaos
SOAK ?= run/lab/soak
# FIRST has a default of its own for simulate.
CHAOS_FIRST = $(if $(filter command environment,$(firstword $(origin FIRST))),$(FIRST),next)
.PHONY: chaos
chaos: HEAP = 768m
chaos: preflight image-base target/test.classpath ## Random faults on three real cities for MINUTES=, from SEED=, under clients; goes on where CHAOS= left off (FIRST=k EPISODES=1 plays one again; docs/testing.md)
	@tools/install >/dev/null
	@$(MVN) -q package -DskipTests
	@$(IN_SANDBOX) dev.siaga.lab.chaos.ChaosMain $(CHAOS) $(MINUTES) $(SEED) $(CHAOS_FIRST) $(or $(EPISODES),all)

.PHONY: soak
soak: HEAP = 768m
soak: MINUTES = 240
soak: preflight image-base target/test.classpath ## MINUTES= (four hours) of three cities in which nothing goes wrong: memory, threads, sockets and writes must stay flat (docs/testing.md)
	@tools/install >/dev/null
	@$(MVN) -q package -DskipTests
	@$(IN_SANDBOX) dev.siaga.lab.soak.SoakMain $(SOAK) $(MINUTES)

.PHONY: lab-up
lab-up: preflight image-base target/test.classpath ## Start three empty cities and stay until Ctrl-C (RUN= where its files go)
	@tools/install >/dev/null
	@$(MVN) -q package -DskipTests
	@tools/sandbox/run "$(JDK)/bin/java" -XX:TieredStopAtLevel=1 -XX:-UsePerfData -Djava.util.logging.manager=org.jboss.logmanager.LogManager \
	  -cp target/test-classes:target/classes:$$(cat target/test.classpath) dev.siaga.lab.LabMain up $(RUN)

.PHONY: lab
lab: jdk ## Speak to a running lab: make lab VERB="power-cut jakarta"; VERB=help lists the verbs
	@"$(JDK)/bin/java" -XX:TieredStopAtLevel=1 -cp target/test-classes dev.siaga.lab.LabMain do $(RUN) $(or $(VERB),status)

.PHONY: lab-shell
lab-shell: ## A shell inside a running lab, with kubectl and a context per city
	@tools/lab-shell -r $(RUN)
