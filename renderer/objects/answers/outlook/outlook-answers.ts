import { h } from 'vue'
import type { ApiObject } from '../../../../main/explain/objects/object.ts'
import { lazyView } from '../../../shared/design/view-content.ts'
import type { Answer } from '../answers.ts'
import { outlookQuestions, type OutlookId } from './questions.ts'

const view = lazyView(() => import('./OutlookAnswer.vue'))

export const outlookAnswers: readonly Answer[] = Object.entries(outlookQuestions).map(([id, question]) => ({
  ...question,
  id,
  component: ({ object }: { object: ApiObject }) => h(view, { object, outlook: id as OutlookId }),
}))
