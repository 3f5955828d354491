import { expect, test } from 'vitest'
import { standardSpec } from '../../../main/cluster/spec/spec.ts'
import { withHeadlessCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { hintedTerminal, type Type } from '../../../main/explain/hints/testing/hinted-terminal.ts'

/** `deb NAME FIELD [SUFFIX]` builds NAME.deb, with one file behind a link and a postinst script. */
const builder = String.raw`deb() {
  rm -rf control data; mkdir -p control data/lib/systemd/$1; echo content > data/lib/systemd/$1/file; echo 2.0 > debian-binary
  printf '%s\n' "Package: $1" 'Version: 1.0' 'Architecture: all' "$2" > control/control
  printf '%s\n' '#!/bin/sh' "echo \$1 > /root/$1.state" > control/postinst
  tar -czf control.tar.gz -C control .; tar -cf data.tar$3 -C data .
  { echo '!<arch>'
    for member in debian-binary control.tar.gz data.tar$3; do
      size=$(stat -c %s $member); printf '%-48s%-10s\140\n' $member $size; cat $member; ((size % 2 == 0)) || echo
    done; } > $1.deb
}
`

test('a node installs package files, and applies its sysctl files at boot', async () => {
  let type: Type
  await withHeadlessCluster(
    standardSpec('packages', 1, 1),
    async () => {
      await type(
        `${builder}deb good 'Depends: absent | curl'; deb needy 'Depends: absent'; deb packed 'Section: admin' .zst`,
      )
      expect(await type('dpkg -i good.deb >/dev/null && cat /usr/lib/systemd/good/file good.state')).toMatchObject({
        output: 'content\nconfigure\n',
      })
      expect((await type('dpkg -i needy.deb')).exitCode).toBe(1)
      expect((await type('dpkg -l good needy; ls needy.state')).output).toMatch(/ii +good.*iU +needy.*No such file/s)
      expect((await type('dpkg -i packed.deb')).output).toContain('not simulated')
      for (const bad of ['head -c 150 good.deb', 'echo text'])
        expect((await type(`${bad} > bad.deb; dpkg -i bad.deb`)).exitCode).toBe(1)
      expect((await type('apt-get install -y good.deb')).exitCode).toBe(100)
      expect((await type('apt-get install -y ./good.deb')).exitCode).toBe(0)

      const read = async (): Promise<string> =>
        (await type('ssh worker-1 sysctl -n vm.swappiness net.core.somaxconn')).output
      await type("ssh worker-1 'echo vm.swappiness=10 > /etc/sysctl.d/own.conf; sysctl -w net.core.somaxconn=1'")
      expect(await read()).toBe('60\n1\n')
      await type('ssh worker-1 reboot; sleep 120')
      expect(await read()).toBe('10\n4096\n')
    },
    undefined,
    (cluster) => {
      cluster.observer.close()
      type = hintedTerminal(cluster)
    },
  )
})
