import { onlyWhen, type CommandHandlers } from '../../shared/stores/app-commands.ts'
import { useBranches } from '../../shared/stores/branches.ts'

export function branchCommands(): CommandHandlers {
  const branches = useBranches()
  const exists = (): boolean => branches.branch !== undefined
  return {
    'branch.cancel': { when: () => branches.replay !== undefined, run: branches.cancel },
    ...onlyWhen(() => branches.allowed && !branches.replay, {
      'branch.here': { run: branches.branchHere },
      'branch.goBack': { when: () => branches.inLesson, run: () => branches.askToGoBack() },
      'branch.showOriginal': { when: () => branches.branch?.shown === true, run: () => branches.show('original') },
      'branch.showBranch': { when: () => branches.branch?.shown === false, run: () => branches.show('branch') },
      'branch.keep': {
        when: () => exists() && !branches.branch?.ofReplay,
        run: () => (branches.dialog = { type: 'keep' }),
      },
      'branch.discard': { when: exists, run: () => (branches.dialog = { type: 'discard' }) },
      'branch.kubeconfig': { when: exists, run: () => (branches.dialog = { type: 'kubeconfig' }) },
    }),
  }
}
