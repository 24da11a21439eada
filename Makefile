# Kubarium: everything a fresh Debian machine with a Swift toolchain needs, and the commands to use it.
# `make help` lists the targets, with the text that follows ## beside each, under the headings that begin with ##.

export SWIFT ?= swift
PREFIX ?= /usr/local
# Debian's own Python sees the modules of Debian's packages.
PYTHON = /usr/bin/python3
PAGE_PACKAGES = libjs-xterm node-xterm libjs-codemirror libjs-marked
CLASS_PACKAGES = $(PAGE_PACKAGES) python3-websocket
BROWSER_PACKAGES = $(CLASS_PACKAGES) chromium-driver firefox-esr python3-selenium
TEST_PACKAGES = curl git python3 python3-yaml
LONG_TEST_PACKAGES = $(TEST_PACKAGES) $(BROWSER_PACKAGES) iproute2 openssl
IS_COUNTING = $(filter instructions,$(ARGS))
COMPARE = Scripts/compare/with/$(or $(WITH),objects).sh

# No target is a file.
.PHONY: $(shell grep -o '^[a-z-]*:' Makefile | tr -d :)
.NOTPARALLEL:

## Every day

run: setup ## build, and open the prompt; ARGS='run 3' opens a lab
	@$(if $(filter web class --page --html,$(ARGS)),Scripts/setup.sh $(PAGE_PACKAGES))
	@Scripts/build.sh quick --product kubarium
	@KUBARIUM_SERVER="$(CURDIR)/Scripts/build/run-server.sh" .build/quick/release/kubarium $(ARGS)

test: ## run the quick tests; ONLY=JQ,Tutor chooses folders of Tests
	@Scripts/setup.sh $(TEST_PACKAGES)
	@Scripts/test.sh --tier quick $(ARGS)

format: ## format the Swift files
	@$(SWIFT) format --in-place --recursive --parallel Sources Tests Plugins Package.swift

lint: setup ## check the Swift, Python, shell and JavaScript files
	@Scripts/lint/all.sh

linters: ## install the tools that lint needs
	@Scripts/lint/install.sh

generate: ## write the generated sources again
	@Scripts/setup.sh python3-yaml
	@$(PYTHON) -B Scripts/generate/schema/make-schema.py
	@$(PYTHON) -B Scripts/generate/make-bootstrap.py >Sources/ControlPlane/APIServer/Bootstrap/BootstrapRBACData.swift
	@$(SWIFT) format --in-place --recursive --parallel Sources/Machinery/API

setup: ## check the toolchain, and install missing libraries
	@Scripts/setup.sh

help: ## print this list
	@awk -F ' ?## ' '/^## / { print "\n" $$2 } /^[a-z-]+:/ { sub(/:.*/, "", $$1); printf "  %-16s %s\n", $$1, $$2 }' Makefile

## More tests

test-long: ## run the tests that Tests/long.txt lists
	@Scripts/setup.sh $(LONG_TEST_PACKAGES)
	@Scripts/test.sh --tier long --seconds 1800 $(ARGS)

test-commit: ## run the quick tests, and the long ones that CI chooses for this commit
	@Scripts/setup.sh $(LONG_TEST_PACKAGES)
	@Scripts/test.sh --tier commit --seconds 1800 $(ARGS)

test-all: ## run the quick and the long tests, and grade all stored work of earlier releases
	@Scripts/setup.sh $(LONG_TEST_PACKAGES)
	@ALL=1 Scripts/test.sh --tier all --seconds 3600 $(ARGS)

browser-test: ## run the tests of the page
	@Scripts/setup.sh $(BROWSER_PACKAGES)
	@ONLY=Browser Scripts/test.sh

test-arm: ## build for arm64, play each lab under qemu, and grade the proofs here
	@Scripts/setup.sh debian-archive-keyring debootstrap
	@Scripts/build.sh quick --product kubarium
	@Scripts/cross/arm64.sh $(ARGS)

check-generated: ## fail if generate would change a file
	@Scripts/generate/check.sh

homework: server ## play all routes with a person's pauses and spellings
	@Scripts/test/homework.sh .build/release/kubarium-server $(ARGS)

soak: dev ## run the random tests with many seeds
	@.build/release/kubarium-dev soak --seeds $(or $(SEEDS),10000)
	@.build/release/kubarium-dev soak --requests --seeds $(or $(REQUEST_SEEDS),180)
	@.build/release/kubarium-dev soak --manifests --seeds $(or $(MANIFEST_SEEDS),200)
	@.build/release/kubarium-dev soak --jumps --seeds $(or $(JUMP_SEEDS),500)
	@.build/release/kubarium lint --faults --drills $(or $(DRILLS),1000)
	@.build/release/kubarium lint --tasks --drills $(or $(TASKS),1000)
	@.build/release/kubarium lint --puzzles Tests/CommandLine/testdata/races/*.yaml
	@FAILOVER_SEEDS=$(or $(FAILOVER_SEEDS),60) ONLY=Session Scripts/test.sh --filter SessionTests.FailoverTests/faults
	@HUNT_ORDERS=$(or $(HUNT_ORDERS),1500) KUBARIUM=$(CURDIR)/.build/release/kubarium \
		$(PYTHON) -B -m unittest discover -s Tests/CommandLine -p test_hunts.py

## Install and release

build: server ## build both programs with full optimization, in .build/release
	@Scripts/build.sh release --product kubarium

server: setup ## the same, only kubarium-server
	@Scripts/build.sh release --product kubarium-server

dev: build ## also build kubarium-dev, which has the benchmarks and the random tests
	@Scripts/build.sh release --product kubarium-dev

install: server ## build, and install below PREFIX (/usr/local)
	@Scripts/setup.sh $(PAGE_PACKAGES)
	@Scripts/package/install.sh "$(DESTDIR)$(PREFIX)"

package: ## build a Debian package, a tar archive and a wheel in dist/
	@Scripts/setup.sh $(PAGE_PACKAGES) dpkg-dev libbz2-dev libicu-dev liblzma-dev libzstd-dev nettle-dev python3-wheel xz-utils
	@Scripts/package/package.sh

package-test: ## try each way to install
	@Scripts/setup.sh curl debian-archive-keyring debootstrap lintian pipx
	@Scripts/package/test.sh $(ARGS)

site: build ## write the whole course as web pages in dist/site
	@Scripts/setup.sh libjs-marked python3
	@$(PYTHON) -B Scripts/package/site.py .build/release/kubarium dist/site

pictures: server ## take the pictures of the README and the manual again
	@Scripts/setup.sh $(BROWSER_PACKAGES) python3-pil
	@KUBARIUM=$(CURDIR)/.build/release/kubarium-server $(PYTHON) -B Tests/Browser/pictures.py

## Measure

bench: $(if $(IS_COUNTING),server,dev) ## run the benchmarks; ARGS=etcd chooses rows, ARGS=instructions counts instead of timing
ifneq ($(IS_COUNTING),)
	@Scripts/setup.sh python3-yaml valgrind
	@$(PYTHON) -B Scripts/compare/instructions.py .build/release/kubarium-server
else
	@.build/release/kubarium-dev bench $(ARGS)
endif

bench-class: server ## measure a class of many learners
	@Scripts/setup.sh $(CLASS_PACKAGES) procps
	@KUBARIUM=.build/release/kubarium-server $(PYTHON) -B Tests/Browser/load.py

bench-real: server ## put the same load on Kubarium and on a real API server
	@Scripts/compare/speed.sh .build/release/kubarium-server

## Beside the real programs (docs/contribute/comparing.md)

compare: ## compare with a real control plane; WITH=scheduler and others choose a part
	@$(if $(wildcard $(COMPARE)),,$(error WITH takes one of: $(basename $(notdir $(wildcard Scripts/compare/with/*.sh)))))
	@$(MAKE) --no-print-directory $(if $(filter labs,$(WITH)),server,build)
	@$(COMPARE) .build/release/kubarium$(if $(filter labs,$(WITH)),-server) $(ARGS)

compare-%:
	@$(MAKE) --no-print-directory compare WITH=$*

interop: build ## run kubectl, curl and the Python client against kubarium serve
	@Scripts/interop/run.sh .build/release/kubarium

interop-go: build ## the same with client-go
	@Scripts/interop/run-go.sh .build/release/kubarium $(ARGS)

record-faults: ## record what real programs do with wrong flags
	@Scripts/record/faults.sh $(ARGS)
