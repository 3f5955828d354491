import { prose } from '../../../../text/marked-text.ts'
import { code } from '../../diagnosis.ts'
import { containerField } from '../../rules/container-subject.ts'
import { containerPatch, mountsField, type Case, type ReasonOf, type Ruling } from './case.ts'

/** Rules on a PostgreSQL whose data or volume is where earlier versions of its image kept it. */
export function ruleOnDataLayout({ subject, mounted, path, reason }: Case<ReasonOf<'data-layout'>>): Ruling {
  const image = containerField(subject, ['image'])
  const moved = prose`Image ${code(subject.spec.image)} has PostgreSQL 18 or later, which keeps its data in ${code(reason.expected)}.`
  if (reason.hasData)
    return {
      title: 'The data is in another directory',
      why: prose`${moved} It does not create a new database beside the old one, whose files are still ${mounted ? prose`on ${mounted.title}` : 'there'}.`,
      suspects: [image, ...(mounted ? [mounted.mountField()] : [])],
      advice: prose`Use the image tag that created the database. If that was also version 18 or later, set the variable ${code('PGDATA')} to ${code(path)}`,
    }
  const volumeMounts = mounted && [
    { mountPath: mounted.mount.mountPath, $patch: 'delete' },
    { ...mounted.mount, mountPath: reason.mountPath },
  ]
  return {
    title: 'The volume is at the old path',
    why: prose`${moved} That directory is outside the volume, so the data would be lost with the container.`,
    suspects: [mounted?.mountField() ?? mountsField(subject), image],
    advice: prose`Mount the volume at ${code(reason.mountPath)}`,
    patch: volumeMounts && containerPatch(subject, { volumeMounts }),
  }
}
