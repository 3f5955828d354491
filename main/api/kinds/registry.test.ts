import { describe, expect, it } from 'vitest'
import { schemaOf } from '../machinery/schema.ts'
import { fieldErrorText } from '../machinery/field-error.ts'
import type { KubeObject } from '../machinery/object.ts'
import { apiserverPolicy, kubeadmPolicy } from './rbac/bootstrap.ts'
import { declaredKinds, kindFor, kindForResource } from './registry.ts'

describe('the built-in kinds', () => {
  it.each(declaredKinds.map((kind) => [`${kind.group}/${kind.kind}`, kind] as const))(
    '%s has a consistent declaration',
    (_, kind) => {
      expect(schemaOf(kind.schema)).toBeDefined()
      // The preferred version comes first, and is the storage version.
      expect(kindFor(kind.group, kind.kind)).toBe(
        declaredKinds.find((each) => each.group === kind.group && each.kind === kind.kind),
      )
      expect(kindForResource(kind.group, kind.version, kind.plural)).toBe(kind)
      for (const subresource of kind.subresources)
        if (subresource.type === 'named' && subresource.body) expect(schemaOf(subresource.body.schema)).toBeDefined()
      // Kinds without columns show upstream's default ones.
      if (kind.columns.length > 0) {
        expect(kind.columns.some((column) => column.format === 'name')).toBe(true)
        for (const column of kind.columns) expect(column.description, column.name).not.toBe('')
      }
    },
  )

  it('have unique storage prefixes, except for the alternate Event and HPA versions', () => {
    const places = declaredKinds
      .filter((kind) => kind.storagePrefix && !kind.storedAs)
      .map((kind) => kind.storagePrefix)
    expect(new Set(places).size).toBe(places.length)
  })

  it('have unique short names per group and version', () => {
    const names = declaredKinds.flatMap((kind) =>
      kind.shortNames.map((name) => `${kind.group}/${kind.version}/${name}`),
    )
    expect(new Set(names).size).toBe(names.length)
  })
})

describe('the default policy', () => {
  const policies = [apiserverPolicy(), kubeadmPolicy()]
  const all = policies.flatMap(({ clusterRoles, clusterRoleBindings, roles, roleBindings }): KubeObject[] => [
    ...clusterRoles,
    ...clusterRoleBindings,
    ...roles,
    ...roleBindings,
  ])

  it('is valid', () => {
    for (const object of all) {
      const { strategy } = kindFor('rbac.authorization.k8s.io', object.kind) ?? {}
      const copy = structuredClone(object)
      strategy?.defaults?.(copy)
      expect([object.metadata.name, ...(strategy?.validate?.(copy) ?? []).map(fieldErrorText)]).toEqual([
        object.metadata.name,
      ])
    }
  })

  it('has unique names, and binds only roles that exist', () => {
    const names = all.map(({ kind, metadata }) => `${kind}/${metadata.namespace ?? ''}/${metadata.name}`)
    expect(new Set(names).size).toBe(names.length)
    for (const { clusterRoleBindings, roleBindings } of policies) {
      for (const { roleRef } of clusterRoleBindings) expect(names).toContain(`${roleRef.kind}//${roleRef.name}`)
      for (const { roleRef, metadata } of roleBindings)
        expect(names).toContain(`${roleRef.kind}/${metadata.namespace}/${roleRef.name}`)
    }
  })

  it('aggregates view into edit into admin', () => {
    const rules = (name: string) => policies[0]?.clusterRoles.find((role) => role.metadata.name === name)?.rules ?? []
    expect(rules('edit')).toEqual(expect.arrayContaining(rules('view')))
    expect(rules('admin')).toEqual(expect.arrayContaining(rules('edit')))
    expect(rules('view').flatMap((rule) => rule.resources ?? [])).not.toContain('secrets')
  })
})
