import { GitBranch } from '@lucide/vue'
import { computed, type ComputedRef } from 'vue'
import type { PaletteEntry } from '../../shared/design/palette-entry.ts'
import { useExplain } from '../../shared/stores/explain.ts'
import { useBranches } from '../../shared/stores/branches.ts'

export function useBranchEntries(): ComputedRef<readonly PaletteEntry[]> {
  const branches = useBranches()
  const explain = useExplain()
  return computed(() => {
    const { latestWrite } = explain
    if (!latestWrite || !branches.allowed || branches.replay) return []
    const title = `Branch before ${latestWrite.title}`
    return [{ id: title, title, hint: 'branch', icon: GitBranch, run: () => branches.branchBeforeCommand(latestWrite) }]
  })
}
