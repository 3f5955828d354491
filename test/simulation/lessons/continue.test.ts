import { expect, test } from 'vitest'
import { withRestartableCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { lessonSpec, type Lesson } from '../../../main/lab/lessons/format/lesson.ts'
import { apparentOutages, confirmOutages, restoreCluster } from '../../../main/lab/lessons/runner/restore.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { testLesson } from '../../../main/lab/lessons/tester/tester.ts'

test('a step that needs what a reboot drops fails the test of continuing, unless it has a resume script', async () => {
  const step = { text: '', background: 'touch /run/clue', solution: 'cp /run/clue /root', verify: 'test -f /root/clue' }
  const lesson: Lesson = {
    id: 'a',
    title: 'a',
    description: '',
    topics: [],
    spec: lessonSpec(0),
    assets: [],
    steps: [step],
  }
  await expect(testLesson(lesson, { continues: true })).rejects.toThrow('fails after the solution')
  const resumed = { ...lesson, steps: [{ ...step, resume: step.background }] }
  expect(await testLesson(resumed, { continues: true })).toEqual({ accepted: 1, rejected: 0 })
})

test('files, programs, container logs and the state of units are as they were left', () =>
  withRestartableCluster(lessonSpec(1), async (cluster) => {
    const shell = async (script: string) => (await new LessonRunner(cluster.run).script(script)).output
    const files = '/var/log/a/x /usr/share/a/x /usr/bin/x /boot/x /lib/a/x /var/lib/containerd/x /tmp/x'
    await shell(`for file in ${files} /run/x; do mkdir -p $(dirname $file); echo kept > $file; done
      mv /usr/bin/python3 /opt/python3; rm /usr/bin/tree
      kubectl create job once --image=busybox -- echo finished
      kubectl run server --image=busybox -- sh -c 'head -c 9 /dev/urandom | base64; sleep infinity'
      sleep 30; ssh node01 systemctl disable kubelet; systemctl stop kubelet`)
    const logged = await shell('kubectl logs server')
    const outages = await confirmOutages(cluster, apparentOutages(cluster.spec, cluster.machinery()))
    await cluster.restart()
    await restoreCluster(cluster, outages)

    expect(await shell(`grep -l kept ${files} /run/x 2>/dev/null | xargs`)).toBe(files)
    expect(await shell('/opt/python3 --version; which tree python3')).toBe('Python 3.11.2')
    expect(await shell('systemctl is-active kubelet; ssh node01 systemctl is-active kubelet')).toBe('inactive\nactive')
    expect(await shell('kubectl logs job/once; kubectl logs server --previous')).toBe(`finished\n${logged}`)
    expect(await shell('kubectl logs server')).not.toBe(logged)
    const count = 'ssh node01 ls /var/log/pods | grep -c once'
    expect(await shell(`${count}; kubectl delete job once > /dev/null; sleep 10; ${count}`)).toBe('1\n0')
  }))
