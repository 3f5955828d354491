import { GitBranch, Undo2 } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import { useNavigation } from '../../shared/stores/navigation.ts'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { useExplain } from '../../shared/stores/explain.ts'
import { useBranches } from '../../shared/stores/branches.ts'

export function useBranchEntries(): ComputedRef<readonly PaletteEntry[]> {
  const branches = useBranches()
  const explain = useExplain()
  const navigation = useNavigation()
  const entry = (title: string, run: () => void): PaletteEntry => ({
    id: `branch ${title}`,
    title,
    hint: 'branch',
    icon: GitBranch,
    run,
  })
  return computed(() => {
    const { allowed, replay, branch } = branches
    if (replay) return [entry('Cancel the replay', branches.cancel)]
    if (!allowed) return []
    const { latestWrite } = explain
    const entries = [entry('Branch from here', branches.branchHere)]
    if (latestWrite)
      entries.push(entry(`Branch before ${latestWrite.title}`, () => branches.branchBeforeCommand(latestWrite)))
    if (branches.inLesson)
      entries.unshift({
        ...entry('Go back to before a command (undo)', () => branches.askToGoBack()),
        hint: 'lesson',
        icon: Undo2,
      })
    if (!branch) return entries
    const keep = branches.inLesson ? 'Keep the branch, and discard the original' : 'Keep the branch as a lab'
    const other = branch.shown ? 'original' : 'branch'
    return [
      ...entries,
      entry(`Switch to the ${other}`, () => branches.show(other)),
      entry('Compare the branch with the original', () => navigation.go('compare')),
      ...(branch.ofReplay ? [] : [entry(keep, () => (branches.dialog = { type: 'keep' }))]),
      entry('Discard the branch', () => (branches.dialog = { type: 'discard' })),
      entry("Show the branch's kubeconfig", () => (branches.dialog = { type: 'kubeconfig' })),
    ]
  })
}
