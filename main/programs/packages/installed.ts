import type { FileSystem } from '../../node/runtime/files/file-system.ts'
import { FileInode } from '../../node/runtime/files/inode.ts'
import { debianPackages, executablesOf } from '../../node/runtime/images/packages.ts'
import type { ProcessContext } from '../../node/runtime/processes/program.ts'
import { manual } from './notes.ts'

const infoFolder = '/var/lib/dpkg/info'

/** The versions of the packages that every Debian image has. */
export const essentialPackages: ReadonlyMap<string, string> = new Map(
  `adduser=3.134 apt=2.6.1 bash=5.2.15-2+b9 coreutils=9.1-1 dash=0.5.12-2 debianutils=5.7-0.5~deb12u1 diffutils=1:3.8-4
  dpkg=1.21.22 findutils=4.9.0-4 grep=3.8-5 gzip=1.12-1 hostname=3.23+nmu1 mawk=1.3.4.20200120-3.1
  mount=2.38.1-5+deb12u3 passwd=1:4.13+dfsg1-1+deb12u1 perl-base=5.36.0-7+deb12u3 sed=4.9-1 tar=1.34+dfsg-1.2+deb12u1
  util-linux=2.38.1-5+deb12u3`
    .split(/\s+/)
    .map((entry) => entry.split('=') as [string, string]),
)

/**
 * Packages that are not simulated, with their commands. Scripts list them beside the tools that they need, and
 * Dockerfiles add compilers just in case. So their installation succeeds with a note, and only running them fails.
 */
const optionalPackages: ReadonlyMap<string, readonly string[]> = new Map(
  `apt-utils= bash-completion= ethtool=ethtool file=file htop=htop iftop=iftop iotop=iotop iperf3=iperf3 ipset=ipset
  lsb-release=lsb_release ltrace=ltrace mtr=mtr mtr-tiny=mtr nmap=nmap socat=socat strace=strace
  software-properties-common=add-apt-repository sysstat=iostat,mpstat,pidstat,sar tzdata=
  autoconf=autoconf automake=automake build-base=cc,g++,gcc,make build-essential=cc,g++,gcc,make cmake=cmake g++=g++
  gcc=cc,gcc gcompat= libc-dev= libc6-compat= libc6-dev= libgcc= libstdc++= libtool=libtoolize linux-headers= make=make
  musl-dev= pkg-config=pkg-config pkgconf=pkg-config python3-dev= yarn=yarn`
    .split(/\s+/)
    .map((entry) => [entry.split('=')[0]!, entry.split('=')[1]!.match(/[^,]+/g) ?? []]),
)

export const isOptional = (name: string): boolean => optionalPackages.has(name)

/** The paths of the commands of a package that is not simulated. */
export const optionalPaths = (name: string): string[] =>
  (optionalPackages.get(name) ?? []).map((command) => `/usr/bin/${command}`)

export function installOptional(context: ProcessContext, name: string): void {
  const paths = optionalPaths(name)
  for (const path of paths) context.files.place(path, unsimulatedCommand())
  const instead = paths.length > 0 ? 'it is installed, but its commands fail' : 'it is skipped'
  context.notSimulated(`the package ${name}`, instead, { manual })
}

/** An executable that fails with a note. */
export const unsimulatedCommand = (): FileInode => new FileInode('', { program: 'not-simulated' })

export function isInstalled(files: FileSystem, name: string): boolean {
  if (essentialPackages.has(name) || files.exists(`${infoFolder}/${name}.list`)) return true
  const programs = executablesOf(name)
  return programs.length > 0 && programs.every(([path]) => files.exists(path))
}

export const versionOf = (name: string): string | undefined =>
  essentialPackages.get(name) ?? debianPackages.get(name)?.version

export function unpackPackage(files: FileSystem, name: string): void {
  const executables = executablesOf(name)
  files.makeDirectory(infoFolder, { parents: true })
  for (const [path, file] of executables) files.place(path, file)
  files.write(`${infoFolder}/${name}.list`, executables.map(([path]) => `${path}\n`).join(''))
}

export function removePackage(files: FileSystem, name: string): void {
  for (const path of [
    ...executablesOf(name).map(([each]) => each),
    ...optionalPaths(name),
    `${infoFolder}/${name}.list`,
  ])
    if (files.exists(path)) files.remove(path)
}
