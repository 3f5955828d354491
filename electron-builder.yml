appId: app.orrery.desktop
copyright: Apache License 2.0
artifactName: ${name}-${version}-${os}-${arch}.${ext}
files: [out/**, resources/**, docs/**, README.md, CHANGELOG.md, LICENSE, NOTICE]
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
extraMetadata:
  # The deb target requires a homepage.
  homepage: file:///opt/Orrery/resources/app/README.md
toolsets:
  # The static runtime. The default one needs libfuse2, and its desktop entry turns the sandbox off.
  appimage: 1.0.3
linux:
  target: [AppImage, deb]
  # `orrery` is the npm package's command.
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
nsis:
  oneClick: false
  allowToChangeInstallationDirectory: true
