appId: app.orrery.desktop
copyright: Apache License 2.0
artifactName: ${name}-${version}-${os}-${arch}.${ext}
files:
  - out/**
  - '!out/site'
  - resources/**
  - '!resources/installers'
  - docs/**
  - README.md
  - CHANGELOG.md
  - LICENSE
  - NOTICE
  # The engines' source maps, types and builds for browsers.
  - '!node_modules/**/*.{map,d.mts,d.cts}'
  - '!node_modules/jq-wasm/dist/{inline,browser,edge}.*'
  - '!node_modules/@sqlite.org/sqlite-wasm/dist/{index.mjs,sqlite3-*}'
  # node-pty's debug symbols for Windows.
  - '!node_modules/**/*.pdb'
electronLanguages: [en-US]
icon: resources/icons/icon.png
publish: null
# Host shells read the start-up files and run the shims, and they cannot see into an archive.
asar: false
# node-pty ships Node-API prebuilds.
npmRebuild: false
electronFuses:
  # kubectl in a host shell and a rehearsal's child processes are this executable, run as Node.
  runAsNode: true
  # The window loads ES modules from file: URLs.
  grantFileProtocolExtraPrivileges: true
  enableNodeCliInspectArguments: false
  resetAdHocDarwinSignature: true
# Only our own types: YAML belongs to the user's editor.
fileAssociations:
  - ext: orrery
    name: Orrery lab
    description: Orrery lab
    mimeType: application/x-orrery-lab
    role: Viewer
    rank: Owner
  - ext: orrery-replay
    name: Orrery replay
    description: Orrery replay
    mimeType: application/x-orrery-replay
    role: Viewer
    rank: Owner
  - ext: orrery-lesson
    name: Orrery lesson
    description: Orrery lesson
    mimeType: application/x-orrery-lesson
    role: Viewer
    rank: Owner
extraMetadata:
  # The deb target requires a homepage.
  homepage: file:///opt/Orrery/resources/app/README.md
toolsets:
  # The static runtime. The default one needs libfuse2, and its desktop entry turns the sandbox off.
  appimage: 1.0.3
linux:
  target: [AppImage, deb]
  # `orrery` is the command.
  executableName: orrery-desktop
  syncDesktopName: true
  icon: resources/icons/icon.svg
  category: Development
  synopsis: Explore a simulated Kubernetes cluster
  maintainer: Orrery
  vendor: Orrery
  desktop:
    entry:
      GenericName: Kubernetes Simulator
      Keywords: kubernetes;kubectl;k8s;cluster;
deb:
  # A file of the package, so dpkg removes it again.
  fpm: [resources/installers/deb/orrery=/usr/bin/orrery]
  # Replaces electron-builder's list, which lacks the last two.
  depends:
    - libgtk-3-0
    - libnotify4
    - libnss3
    - libxss1
    - libxtst6
    - xdg-utils
    - libatspi2.0-0
    - libuuid1
    - libsecret-1-0
    - libgbm1
    # On Ubuntu 24.04 the old name is virtual, and apt may pick an OSS emulation for it.
    - libasound2t64 | libasound2
mac:
  target: dmg
  category: public.app-category.developer-tools
  # Apple silicon needs at least an ad-hoc signature, whose libraries the hardened runtime would reject.
  identity: '-'
  hardenedRuntime: false
  extendInfo:
    # macOS 15 shows this when it asks for access to the local network.
    NSLocalNetworkUsageDescription: Orrery connects to the clusters, mirrors and proxies that you name on your local network.
win:
  target: nsis
  extraFiles:
    - from: resources/installers/nsis/orrery.cmd
      to: bin/orrery.cmd
nsis:
  oneClick: false
  include: resources/installers/nsis/path.nsh
  allowToChangeInstallationDirectory: true
