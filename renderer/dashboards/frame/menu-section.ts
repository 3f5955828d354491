import type { MenuAction } from '../../shared/design/menu-action.ts'

export interface MenuSection {
  readonly heading: string
  readonly actions: readonly MenuAction[]
}
