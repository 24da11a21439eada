# Kubarium: everything a fresh Debian machine with a Swift toolchain needs, and the commands to use it.
#
#   make run     install what is missing, build, open the prompt (ARGS='run 3' for a lab)
#   make test    the same, and run the unit tests and one route through every lab; ONLY=JQ,CEL chooses modules
#   make test-all  run the long tests as well (Tests/long.txt); make test-long runs only those
#   make lint    check the Swift, Python, shell and JavaScript files; make linters installs the tools
#   make build   build with full optimization: .build/release/kubarium and kubarium-server
#   make install build and install below PREFIX (/usr/local)
#   make site    write the whole course as web pages in dist/site
#   make pictures  take the pictures of the README and the manual again
#   make package build a Debian package and a tar archive in dist/

export SWIFT ?= swift
PREFIX ?= /usr/local
# Debian's own Python sees the modules of Debian's packages.
PYTHON = /usr/bin/python3
PAGE_PACKAGES = libjs-xterm node-xterm libjs-codemirror libjs-marked
CLASS_PACKAGES = $(PAGE_PACKAGES) python3-websocket
BROWSER_PACKAGES = $(CLASS_PACKAGES) chromium-driver firefox-esr python3-selenium

.PHONY: pictures site run build server install package package-test test test-long test-all bench soak lint linters format generate setup
.PHONY: interop interop-go compare compare-extensions compare-labs compare-nodes compare-scheduler compare-tools
.PHONY: record-faults compare-prometheus bench-real bench-class browser-test homework check-generated test-releases
.NOTPARALLEL:

run: setup
	@$(if $(filter web class --page --html,$(ARGS)),Scripts/setup.sh $(PAGE_PACKAGES))
	@Scripts/build.sh quick --product kubarium
	@KUBARIUM_SERVER="$(CURDIR)/Scripts/run-server.sh" .build/quick/release/kubarium $(ARGS)

build: server
	@Scripts/build.sh release --product kubarium

server: setup
	@Scripts/build.sh release --product kubarium-server

install: server
	@Scripts/setup.sh $(PAGE_PACKAGES)
	@Scripts/package/install.sh "$(DESTDIR)$(PREFIX)"

package:
	@Scripts/setup.sh $(PAGE_PACKAGES) dpkg-dev libicu-dev python3 xz-utils
	@Scripts/package/package.sh

package-test:
	@Scripts/package/test.sh $(ARGS)

test:
	@Scripts/setup.sh python3
	@Scripts/test.sh --tier quick $(ARGS)

test-long:
	@Scripts/setup.sh $(BROWSER_PACKAGES)
	@Scripts/test.sh --tier long --seconds 1800 $(ARGS)

test-all:
	@Scripts/setup.sh $(BROWSER_PACKAGES)
	@Scripts/test.sh --tier all --seconds 1800 $(ARGS)

browser-test:
	@Scripts/setup.sh $(BROWSER_PACKAGES)
	@Scripts/test.sh --filter '^Browser/'

test-releases: build
	@ALL=1 KUBARIUM=$(CURDIR)/.build/release/kubarium $(PYTHON) -B -m unittest discover -s Tests/Releases

site: build
	@Scripts/setup.sh libjs-marked python3
	@$(PYTHON) -B Scripts/site.py .build/release/kubarium dist/site

pictures: server
	@Scripts/setup.sh $(BROWSER_PACKAGES) python3-pil
	@KUBARIUM=$(CURDIR)/.build/release/kubarium-server $(PYTHON) -B Tests/Browser/pictures.py

bench-class: server
	@Scripts/setup.sh $(CLASS_PACKAGES) procps
	@KUBARIUM=.build/release/kubarium-server $(PYTHON) -B Tests/Browser/load.py

bench: build
	@.build/release/kubarium bench

bench-real: server
	@Scripts/bench-real.sh .build/release/kubarium-server

homework: server
	@Scripts/homework.sh .build/release/kubarium-server $(ARGS)

soak: build
	@.build/release/kubarium soak --seeds $(or $(SEEDS),10000)
	@.build/release/kubarium soak --requests --seeds $(or $(REQUEST_SEEDS),180)
	@.build/release/kubarium soak --manifests --seeds $(or $(MANIFEST_SEEDS),200)
	@.build/release/kubarium lint --faults --drills $(or $(DRILLS),1000)
	@.build/release/kubarium lint --tasks --drills $(or $(TASKS),1000)
	@FAILOVER_SEEDS=$(or $(FAILOVER_SEEDS),60) ONLY=Session Scripts/test.sh --filter SessionTests.FailoverTests/faults

interop: build
	@Scripts/interop.sh .build/release/kubarium

interop-go: build
	@Scripts/interop-go.sh .build/release/kubarium $(ARGS)

compare: build
	@Scripts/compare.sh .build/release/kubarium $(ARGS)

compare-extensions: build
	@Scripts/compare-extensions.sh .build/release/kubarium $(ARGS)

compare-labs: server
	@Scripts/compare-labs.sh .build/release/kubarium-server $(ARGS)

compare-nodes: build
	@Scripts/compare-nodes.sh .build/release/kubarium $(ARGS)

compare-scheduler: build
	@Scripts/compare-scheduler.sh .build/release/kubarium $(ARGS)

compare-tools: build
	@Scripts/compare-tools.sh .build/release/kubarium $(ARGS)

record-faults:
	@Scripts/record-faults.sh $(ARGS)

compare-prometheus: build
	@Scripts/compare-prometheus.sh .build/release/kubarium

lint: setup
	@Scripts/lint.sh

linters:
	@Scripts/lint/install.sh

generate:
	@Scripts/setup.sh python3-yaml
	@$(PYTHON) -B Scripts/schema/make-schema.py
	@$(PYTHON) -B Scripts/make-bootstrap.py >Sources/ControlPlane/APIServer/Bootstrap/BootstrapRBACData.swift
	@Scripts/embed.sh
	@$(SWIFT) format --in-place --recursive --parallel Sources/Machinery/API

check-generated:
	@Scripts/check-generated.sh

format:
	@$(SWIFT) format --in-place --recursive --parallel Sources Tests Package.swift

setup:
	@Scripts/setup.sh
