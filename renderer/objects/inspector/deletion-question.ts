import { prose, type Prose } from '../../../main/text/marked-text.ts'
import type { Question } from '../../shared/stores/confirmation.ts'
import { wayBackInCluster } from '../../shared/stores/branches.ts'

/** Asks about deleting objects. `what` is such as "pod `web`" or "3 pods". */
export const deletionQuestion = (title: string, what: Prose, commands: readonly string[]): Question => ({
  title,
  action: 'Delete',
  text: prose`This deletes ${what} from the cluster, with any dependent objects.`,
  commands,
  wayBack: wayBackInCluster(),
})
