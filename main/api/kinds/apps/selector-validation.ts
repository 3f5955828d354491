import type { LabelSelector, PodTemplateSpec } from '../../generated/types.ts'
import { fieldInvalid, fieldRequired } from '../../machinery/field-error.ts'
import type { FieldError, FieldPath } from '../../machinery/field-error.ts'
import { matchesSelector, selectorOf, sortedLabels } from '../../machinery/labels.ts'
import { validateLabelSelector } from '../core/fields/label-validation.ts'

/** Upstream's error messages for a workload's selector. */
export interface SelectorTexts {
  readonly empty: string
  readonly invalid: string
}

interface Selecting {
  readonly selector: LabelSelector | undefined
  readonly template?: PodTemplateSpec | undefined
}

/**
 * Validates a workload's selector (present, well formed, not empty). `check` validates the template, and is skipped
 * when the selector is malformed. `at` is the spec's path.
 */
export function selectedTemplateErrors(
  { selector, template }: Selecting,
  at: FieldPath,
  texts: SelectorTexts,
  check: () => FieldError[],
): FieldError[] {
  const path = at.child('selector')
  if (!selector) return [fieldRequired(path), mismatch(template, at), ...check()]
  const errors = validateLabelSelector(selector, path)
  const isUsable = errors.length === 0
  if (isEmptySelector(selector)) errors.push(fieldInvalid(path, selector, texts.empty))
  if (!isUsable) return [...errors, fieldInvalid(path, selector, texts.invalid)]
  return [...errors, ...matchErrors(selector, template, at), ...check()]
}

/** The selector must match the template's labels. A missing selector matches nothing. */
export function matchErrors(
  selector: LabelSelector | undefined,
  template: PodTemplateSpec | undefined,
  at: FieldPath,
): FieldError[] {
  return selector && matchesSelector(selectorOf(selector), template?.metadata?.labels) ? [] : [mismatch(template, at)]
}

function mismatch(template: PodTemplateSpec | undefined, at: FieldPath): FieldError {
  return fieldInvalid(
    at.child('template', 'metadata', 'labels'),
    template?.metadata?.labels ? sortedLabels(template.metadata.labels) : null,
    '`selector` does not match template `labels`',
  )
}

export function isEmptySelector(selector: LabelSelector): boolean {
  return Object.keys(selector.matchLabels ?? {}).length === 0 && (selector.matchExpressions?.length ?? 0) === 0
}
