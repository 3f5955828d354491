import type { Role } from '../../../../../../main/api/generated/types.ts'
import { defineOverview } from '../../overview.ts'
import { rulesSection } from '../../sections/rules.ts'

export const overview = defineOverview<Role>('Role.rbac.authorization.k8s.io', (role) => [
  rulesSection('Rules', role, true),
])
