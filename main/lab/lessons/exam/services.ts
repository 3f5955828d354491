import { BridgeError } from '../../../../preload/contract/bridge.ts'
import type { ExamCalls, ExamStreams } from '../../../../preload/contract/exam.ts'
import type { LabServices } from '../../../../preload/contract/services.ts'
import type { LessonServices } from '../services.ts'

interface ExamServices {
  readonly calls: LessonServices['calls'] & Pick<LabServices['calls'], keyof ExamCalls>
  readonly streams: LessonServices['streams'] & Pick<LabServices['streams'], keyof ExamStreams>
}

function unsupported(): never {
  throw new BridgeError({ code: 'unsupported', message: 'exams are not available' })
}

export function withExams(lessons: LessonServices): ExamServices {
  return {
    calls: {
      ...lessons.calls,
      'exam.list': () => ({ results: [], unfinished: [], warnings: [] }),
      'exam.review': unsupported,
      'exam.start': unsupported,
      'exam.resume': unsupported,
      'exam.discard': unsupported,
      'exam.open': unsupported,
      'exam.flag': unsupported,
      'exam.setNotes': unsupported,
      'exam.resetTask': unsupported,
      'exam.skipTime': unsupported,
      'exam.submit': unsupported,
      'exam.postpone': unsupported,
      'exam.finish': unsupported,
      'exam.close': unsupported,
      'exam.retry': unsupported,
    },
    streams: { ...lessons.streams, 'exam.state': (_, emit) => (emit(null), () => {}) },
  }
}
