import { examPage } from '../../lessons/exam-page.ts'
import { storeSpoiledExam } from '../../lessons/spoiled-exam.ts'
import { dialogsOf, judgeDialog, type Tour } from './tour.ts'

/** An exam's desk, its review, and both pictures of a lost point. */
export async function visitExam(tour: Tour): Promise<void> {
  const { page, bridge, served, judge } = tour
  const exam = examPage(page)
  storeSpoiledExam(served.home)
  const { unfinished } = await bridge.call('exam.list', null)
  await bridge.call('exam.resume', { id: unfinished[0]!.id })
  await exam.taskReady(1)
  await exam.ssh()
  await exam.open(2)
  await exam.ssh()
  await judge('exam')
  await exam.button('End exam').click()
  await dialogsOf(page).waitFor()
  await judge('dialog end the exam')
  await exam.button('End and grade').click()
  await exam.button(/^1\. /).click()
  await exam.button('Show the request').first().waitFor()
  await judge('exam, its review')
  await exam.button('Show the request').first().click()
  await judgeDialog(tour, 'a lost point’s request', '8099')
  await exam.button('Next').click()
  await exam.button('Show the container').first().click()
  await judgeDialog(tour, 'a lost point’s container', '/tmp/receipts.pid')
  await bridge.call('exam.close', null)
}
