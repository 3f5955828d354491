import type { LimitRange } from '../../../../../../main/api/generated/types.ts'
import { facts } from '../../../../parts/section.ts'
import { defineOverview } from '../../overview.ts'

const fields = {
  Min: 'min',
  Max: 'max',
  'Default request': 'defaultRequest',
  'Default limit': 'default',
  'Max limit ÷ request': 'maxLimitRequestRatio',
}

export const overview = defineOverview<LimitRange>('LimitRange', ({ spec }) =>
  (spec?.limits?.length ? spec.limits : [undefined]).map((limit) =>
    facts(limit ? `Each ${limit.type}` : '', limit, fields, { field: 'spec.limits', empty: 'It sets no limits.' }),
  ),
)
