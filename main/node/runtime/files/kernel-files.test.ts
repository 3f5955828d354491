import { expect, test } from 'vitest'
import { NodeUnderTest } from '../testing/node-under-test.ts'
import { cpuWeight } from './cgroup-files.ts'

const busybox = 'registry.k8s.io/e2e-test-images/busybox:1.37.0-1'
const command = ['sleep', '1000']

test('a container reads its limits, privileges and sysctls from /proc and /sys', async () => {
  const node = new NodeUnderTest()
  const plain = await node.run(
    busybox,
    {
      command,
      noNewPrivileges: true,
      oomScoreAdj: 999,
      resources: { cpuRequestMillis: 500, cpuLimitMillis: 1500, memoryLimitBytes: 1_048_576_000 },
    },
    { sysctls: { 'kernel.shm_rmid_forced': '1', 'kernel/msgmax': '65536' } },
  )
  const privileged = await node.run(busybox, { command, privileged: true })
  for (const [where, line, code, out, err = ''] of [
    [
      plain,
      'cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu.weight /sys/fs/cgroup/memory.max',
      0,
      '150000 100000\n59\n1048576000\n',
    ],
    [
      privileged,
      'cat /sys/fs/cgroup/cpu.max /sys/fs/cgroup/cpu.weight /sys/fs/cgroup/memory.max',
      0,
      'max 100000\n1\nmax\n',
    ],
    [plain, 'mount -t cgroup2', 0, 'cgroup2 on /sys/fs/cgroup type cgroup2 (ro,relatime)\n'],
    [
      plain,
      'cat /proc/1/oom_score_adj /proc/self/uid_map; grep NoNew /proc/self/status',
      0,
      '999\n         0          0 4294967295\nNoNewPrivs:\t1\n',
    ],
    [
      plain,
      '/bin/sysctl kernel.shm_rmid_forced kernel/msgmax',
      0,
      'kernel.shm_rmid_forced = 1\nkernel.msgmax = 65536\n',
    ],
    [plain, 'sysctl -w kernel.msgmax=1', 1, '', "sysctl: error setting key 'kernel.msgmax': Read-only file system\n"],
    [
      privileged,
      'sysctl kernel.shm_rmid_forced; sysctl -w kernel.msgmax=1; cat /proc/sys/kernel/msgmax',
      0,
      'kernel.shm_rmid_forced = 0\nkernel.msgmax = 1\n1\n',
    ],
    [plain, 'ip link add dummy0 type dummy', 2, '', 'ip: RTNETLINK answers: Operation not permitted\n'],
    [privileged, 'ip link add dummy0 type dummy', 0, ''],
  ] as const) {
    expect([line, await node.exec(where.containerId, 'sh', '-c', line)]).toEqual([line, { code, out, err }])
  }
  expect(node.kernel.notes.list().entries.map(({ feature }) => feature)).toEqual([
    'the effect of sysctl kernel.msgmax',
    'ip link add',
  ])
})

test('converts CPU requests to cgroup weights as runc does', () => {
  expect([0, 1, 100, 1000, 2000, 256_000, 1_000_000].map(cpuWeight)).toEqual([1, 1, 17, 100, 174, 10_000, 10_000])
})
