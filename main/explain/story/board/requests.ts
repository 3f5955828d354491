/** The rows of live traffic. */
import type { BoardRow } from '../../../../preload/contract/storyboard.ts'
import { nameOfKey } from '../../../api/machinery/component-record.ts'
import { statesOf, type Change, type Status } from '../storyboard/states.ts'
import type { Loss, RequestCourse } from '../outcome/requests.ts'
import type { SideRow } from './side-rows.ts'

const working: Status = { tone: 'good', texts: ['all succeed', 'ok'] }
const unanswered: Status = { tone: 'pending', texts: ['no answer yet', '…'] }

/** A count that still grows would be out of date at once. */
function lossStatus({ failed, ok, until }: Loss): Status {
  if (until === undefined) return { tone: 'failed', texts: [ok > 0 ? 'some fail' : 'they fail', 'fail'] }
  const verb = failed === 1 ? 'fails' : 'fail'
  const share = ok > 0 ? [`${failed} of ${failed + ok} ${verb}`] : []
  return { tone: 'failed', texts: [...share, `${failed} ${verb}`] }
}

function changesOf({ since, losses, unansweredSince }: RequestCourse): Change[] {
  const changes: Change[] = [{ time: since, status: working }]
  for (const loss of losses) {
    changes.push({ time: loss.from, status: lossStatus(loss) })
    if (loss.until !== undefined) changes.push({ time: loss.until, status: working })
  }
  const { time = -Infinity, status } = changes.at(-1)!
  if (unansweredSince === undefined || status !== working) return changes
  return [...changes, { time: Math.max(time, unansweredSince), status: unanswered }]
}

/** Leaves out what the requests did after `end`. */
export function courseUntil(course: RequestCourse, end: number): RequestCourse {
  const losses = course.losses
    .filter(({ from = -Infinity }) => from <= end)
    .map((loss) => (loss.until !== undefined && loss.until > end ? { ...loss, until: undefined } : loss))
  return { ...course, losses, unansweredSince: undefined }
}

/** Each run stands under its target, or last. */
export function requestRows(courses: readonly RequestCourse[], rows: readonly BoardRow[]): SideRow[] {
  return courses.map((course) => {
    const target = rows.find(({ key }) => key === course.target)
    const row = {
      key: `requests ${course.id}`,
      labels: target ? ['its requests'] : [`Requests to ${nameOfKey(course.target)}`, 'Requests'],
      isChild: target !== undefined,
      states: statesOf(changesOf(course)),
    }
    return { parent: target && course.target, row }
  })
}
