/** The commands and flags of Docker and Podman that are not simulated. Flags are listed by name, without dashes. */

const wordsOf = (text: string): string[] => text.match(/\S+/g) ?? []

const commands: Readonly<Record<string, string>> = {
  docker: `search info builder buildx checkpoint compose context manifest network plugin system trust volume config node
    secret service stack swarm attach commit cp create diff events export import pause port rename restart start stats top
    unpause update wait bake`,
  podman: `attach auto-update commit compose cp create diff events export farm generate healthcheck import info init kube
    machine manifest mount network pause play pod port rename restart search secret start stats system top unmount unpause
    unshare untag update volume wait buildx`,
  'docker image': 'import prune',
  'docker container':
    'attach commit cp create diff export pause port prune rename restart start stats top unpause update wait',
  'podman image': 'diff exists import mount prune scp search sign tree trust unmount untag',
  'podman container': `attach checkpoint cleanup clone commit cp create diff exists export init mount pause port prune rename
    restart restore runlabel start stats top unmount unpause update wait`,
}

/** By command. The empty name has the flags before the command. */
const dockerFlags: Readonly<Record<string, string>> = {
  '': `config c context D debug H host l log-level tls tlscacert tlscert tlskey tlsverify`,
  build: `add-host cache-from cgroup-parent compress cpu-period cpu-quota c cpu-shares cpuset-cpus
    cpuset-mems disable-content-trust iidfile isolation m memory memory-swap network security-opt shm-size squash
    ulimit allow annotation attest build-context builder cache-to call check debug D metadata-file no-cache-filter
    output o provenance sbom secret ssh`,
  run: `add-host annotation a attach blkio-weight blkio-weight-device cap-add cap-drop cgroup-parent
    cgroupns cidfile cpu-count cpu-percent cpu-period cpu-quota cpu-rt-period cpu-rt-runtime c cpu-shares cpuset-cpus
    cpuset-mems detach-keys device device-cgroup-rule device-read-bps device-read-iops device-write-bps
    device-write-iops disable-content-trust dns dns-option dns-search domainname expose gpus group-add health-cmd
    health-interval health-retries health-start-interval health-start-period health-timeout init io-maxbandwidth
    io-maxiops ip ip6 ipc isolation kernel-memory label-file link link-local-ip log-driver log-opt mac-address
    memory-reservation memory-swap memory-swappiness mount network-alias no-healthcheck oom-kill-disable oom-score-adj
    pid pids-limit privileged pull q quiet restart runtime security-opt shm-size sig-proxy stop-signal stop-timeout
    storage-opt sysctl tmpfs ulimit use-api-socket userns uts volume-driver volumes-from net-alias dns-opt`,
  exec: `detach-keys env-file privileged`,
  stop: `s signal`,
  rm: `l link`,
  images: `tree`,
  inspect: `s size`,
  history: `H human platform`,
  rmi: `platform`,
  push: `a all-tags disable-content-trust platform`,
  pull: `a all-tags disable-content-trust`,
  save: `platform`,
  load: `platform`,
  version: `f format`,
}

/** Podman has Docker's flags, and these. */
const podmanFlags: Readonly<Record<string, string>> = {
  '': `cgroup-manager conmon connection events-backend hooks-dir identity namespace network-cmd-path
    network-config-dir noout remote r root runroot runtime runtime-flag ssh storage-driver storage-opt syslog tmpdir
    url volumepath`,
  build: `all-platforms arch authfile cache-ttl cap-add cap-drop cert-dir cgroupns cpp-flag creds
    decryption-key device disable-compression dns dns-option dns-search env format from h hooks-dir http-proxy
    identity-label ignorefile ipc jobs layers logfile logsplit manifest net no-hosts omit-history os os-feature
    os-version pid retry retry-delay runtime runtime-flag sign-by skip-unused-stages squash-all stdin timestamp
    tls-verify unsetenv userns userns-gid-map userns-gid-map-group userns-uid-map userns-uid-map-user uts variant
    volume v`,
  run: `arch authfile cgroup-conf cgroups chrootdirs conmon-pidfile env-host env-merge gidmap
    health-on-failure hostuser http-proxy image-volume init-path no-hosts os passwd passwd-entry personality pidfile
    pod pod-id-file preserve-fds read-only-tmpfs replace requires rmi rootfs sdnotify seccomp-policy secret subgidname
    subuidname systemd timeout tls-verify tz uidmap umask unsetenv unsetenv-all variant`,
  ps: `external h namespace ns noheading pod p sort sync watch w`,
  logs: `color latest l names`,
  exec: `latest l preserve-fds`,
  stop: `all a cidfile filter f ignore i latest l`,
  kill: `all a cidfile latest l`,
  rm: `all a cidfile depend filter ignore i latest time t`,
  images: `history noheading n sort`,
  inspect: `latest l t`,
  history: `h`,
  rmi: `all a ignore i`,
  login: `authfile cert-dir get-login h verbose v`,
  logout: `all a authfile h`,
  push: `authfile cert-dir compress compression-format creds digestfile format f remove-signatures
    sign-by sign-by-sigstore-private-key sign-passphrase-file`,
  pull: `arch authfile cert-dir creds h os variant`,
  save: `compress h multi-image-archive m uncompressed`,
  load: `h`,
  version: `h`,
}

/** `parent` is `docker`, or a command group such as `docker image`. */
export const isRealCommand = (parent: string, name: string): boolean => wordsOf(commands[parent] ?? '').includes(name)

export function isRealFlag(engine: string, command: string, flag: string): boolean {
  const lists = engine === 'podman' ? [dockerFlags, podmanFlags] : [dockerFlags]
  return lists.some((list) => wordsOf(list[command] ?? '').includes(flag.replace(/^--?/, '')))
}
