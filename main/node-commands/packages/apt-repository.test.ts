import { expect, test } from 'vitest'
import { FileSystem } from '../../node/runtime/files/file-system.ts'
import { DirectoryInode, FileInode } from '../../node/runtime/files/inode.ts'
import { availableVersions } from './apt-repository.ts'

const url = 'https://pkgs.k8s.io/core:/stable:/v1.37/deb/'
const stanza = `Types: deb\nURIs: ${url}\nSuites: /\n`

test.each([
  ['k.list', `deb ${url} /`, true],
  ['k.list', `\ufeffdeb  [arch=amd64 signed-by=/k.gpg]\t${url} /\r\n`, true],
  ['k.list', `deb ${url.replace('pkgs.k8s', 'packages.kubernetes')} /`, true],
  ['k.list', `# deb ${url} /`, false],
  ['k.list.bak', `deb ${url} /`, false],
  ['k.sources', stanza, true],
  ['k.sources', `Enabled: no\n\n${stanza}`.replaceAll('\n', '\r\n'), true],
  ['k.sources', `${stanza}Enabled: no\n`, false],
])('%s with %j offers 1.37: %s', (name, text, isOffered) => {
  const root = new DirectoryInode()
  root.plant(`etc/apt/sources.list.d/${name}`, new FileInode(text))
  root.plant('var/lib/apt/lists/pkgs.k8s.io_core:_stable:_v1.37_deb_Packages', new FileInode(''))
  expect(availableVersions(new FileSystem({ root, now: () => 0 }), 'kubeadm').has('1.37.0-1.1')).toBe(isOffered)
})
