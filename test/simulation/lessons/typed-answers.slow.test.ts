import { copyFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, test } from 'vitest'
import { withRestartableCluster } from '../../../main/cluster/console/headless-cluster.node.ts'
import { continuationOf } from '../../../main/lab/lessons/attempts/continuation.ts'
import { noOutages } from '../../../main/lab/lessons/attempts/outages.ts'
import type { SessionSnapshot } from '../../../main/lab/lessons/attempts/place.ts'
import { LessonSession } from '../../../main/lab/lessons/attempts/session.ts'
import { builtInLesson } from '../../../main/lab/lessons/format/catalogue.ts'
import type { Lesson } from '../../../main/lab/lessons/format/lesson.ts'
import { restoreCluster } from '../../../main/lab/lessons/runner/restore.ts'
import { LessonRunner } from '../../../main/lab/lessons/runner/runner.ts'
import { scratchFolder } from '../../../main/lab/lessons/testing/fixtures.ts'
import stored from './typed-answer-lesson.json' with { type: 'json' }

// `stored` is what an attempt at this lesson kept while its first step asked for an answer in ~/answer.
// Its fingerprint is from before the lesson had an asset.
const current: Lesson = { ...builtInLesson('tour/06-kubelet'), assets: [] }
const withOtherSetup: Lesson = { ...current, intro: { text: '', background: 'true' } }

test.each([
  { change: 'its question has buttons', lesson: current, choice: 'It gets no node' },
  { change: 'its setup has changed too', lesson: withOtherSetup, choice: undefined },
])('an attempt with a typed answer goes on when $change', ({ lesson, choice }) =>
  withRestartableCluster(current.spec, async (cluster) => {
    const runner = new LessonRunner(cluster.run)
    let snapshot: SessionSnapshot | undefined
    const listener = { onChange() {}, onProgress: (_: unknown, next: SessionSnapshot) => void (snapshot = next) }
    const old = new LessonSession({ ...current, ...stored.lesson } as Lesson, runner, listener)
    await old.start(Promise.resolve())
    old.reveal('hint')
    await runner.script('echo sandbox > ~/answer')
    await cluster.restart()

    const folder = scratchFolder()
    copyFileSync(join(import.meta.dirname, 'typed-answer-lesson.json'), join(folder, 'lesson.json'))
    const { id, title } = current
    const { fingerprint } = stored
    const saved = { id, title, folder, fingerprint, label: '', savedAt: 0, finished: false, outages: noOutages }
    const next = continuationOf({ ...saved, session: snapshot! }, lesson)
    const session = new LessonSession(next.lesson, runner, listener, next.saved.session)
    await session.resume(restoreCluster(cluster, noOutages))
    // The step with buttons has no hint to show. The attempt still counts the opened one, as the last line checks.
    expect(session.state).toMatchObject({ phase: 'ready', page: { label: 'Step 1 of 4', hintsShown: choice ? 0 : 1 } })
    expect(session.state.page.text.includes('~/answer')).toBe(choice === undefined)

    if (choice) session.predict(choice)
    await session.check(true)
    expect(session.state.page.result?.passed).toBe(false)
    // The rest of the old step, which the new one no longer asks for.
    await runner.script('kubectl wait --for=condition=Ready pod/web; kubectl exec web -- touch /tmp/hello')
    await session.check(true)
    expect(session.state.page.result?.passed).toBe(true)
    await session.goTo(2)
    expect(snapshot!.pages[1]).toMatchObject({ result: { passed: true }, hintsShown: 1, choice })
  }),
)
