version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule: { interval: weekly }
    groups:
      minor-versions: { update-types: [minor, patch] }
  - package-ecosystem: npm
    directories:
      - /console
      - /docs
      - /examples/swap
      - /libs/ethereum-types/src/test/vectors
      - /libs/libp2p/interop
      - /tests/acceptance/src/test/wallets
    schedule: { interval: weekly }
    groups:
      minor-versions: { update-types: [minor, patch] }
  - package-ecosystem: npm
    directory: /contracts
    schedule: { interval: weekly }
    groups:
      minor-versions: { update-types: [minor, patch] }
    # The released contracts' bytecode, and so their addresses, depend on these versions.
    ignore:
      - dependency-name: solc
      - dependency-name: '@openzeppelin/contracts'
  - package-ecosystem: npm
    directory: /sdk/typescript
    schedule: { interval: weekly }
    groups:
      minor-versions: { update-types: [minor, patch] }
    # A test compiles the interfaces with the oldest compiler that they allow.
    ignore:
      - dependency-name: solc
  - package-ecosystem: pip
    directories:
      - /tests/acceptance/src/test/openapi
      - /tests/acceptance/src/test/wallets
    schedule: { interval: monthly }
  - package-ecosystem: docker
    directory: /deploy/images
    schedule: { interval: monthly }
  - package-ecosystem: github-actions
    directory: /
    schedule: { interval: monthly }
