/** Searches that end at a creation, a call or a Secret, or that have no undo. */
import { expect, test } from 'vitest'
import { commandText } from '../../../main/text/shell-command.ts'
import { brokenBy, expectRepair, harmless, labWith, titled } from './broken-lab.ts'

test('a change without an undo is not called the cause, and a restart that repairs it is offered', async () => {
  const lab = await brokenBy(
    'for pod in $(kubectl get pod -l app=web -o name); do kubectl exec $pod -- rm /www/index.html; done',
  )
  const result = await lab.search()
  expect(result).toMatchObject({ state: 'unconfirmed', change: titled('kubectl exec') })
  await expectRepair(lab, result)
})

test('what has never worked is blamed on its creation, or on an earlier obstacle', async () => {
  const typo = await brokenBy('kubectl create deployment cart --image=ngnix')
  expect(await typo.search()).toMatchObject({ state: 'never-worked', change: titled('ngnix') })
  const quota = await brokenBy(
    'kubectl create quota small --hard=pods=3',
    'kubectl create deployment cart --image=nginx',
  )
  expect(await quota.search()).toMatchObject({ state: 'found', change: titled('quota'), other: { role: 'created' } })
})

test('a call that only the user makes is made again in each branch', async () => {
  const lab =
    await labWith(`kubectl run web --image=nginx --port=80 --expose; kubectl run box --image=busybox -- sleep 9999; sleep 30
    ${harmless('first')}; kubectl patch service web -p '{"spec":{"ports":[{"port":80,"targetPort":81}]}}'; ${harmless('second')}
    for try in 1 2 3 4 5; do kubectl exec box -- wget -qO- -T 2 web || sleep 10; done`)
  expect(await lab.search()).toMatchObject({ state: 'found', change: titled('patch service') })
})

test('a Secret’s values stay out of the answer', async () => {
  const lab =
    await labWith(`kubectl create secret generic login --from-literal=PORT=8080 --from-literal=PASSWORD=first-magenta-toner
    kubectl create deployment web --image=busybox -- sh -c 'sleep 1; exec httpd -f -p "$PORT"'; kubectl set env deployment/web --from=secret/login; sleep 60
    kubectl patch secret login -p '{"stringData":{"PORT":"no-such-port","PASSWORD":"second-cyan-toner"}}'
    kubectl rollout restart deployment web; sleep 90`)
  const { undo, ...result } = (await lab.search()) as never as { undo }
  expect(result).toMatchObject({ state: 'found', change: titled('patch secret') })
  const shown = JSON.stringify([result, undo.commands.filter(({ hasSecrets }) => !hasSecrets).map(commandText)])
  expect(shown).not.toMatch(new RegExp(`toner|no-such|${btoa('first-magenta-toner').slice(0, 12)}`))
})
