import { readFileSync } from 'node:fs';
import protobuf from 'protobufjs';
import { code, link, prose, table, wrap } from './markdown.js';

const FILES = {
  'The network': 'libs/messages/src/main/protobuf/rollup/v1/messages.proto',
  'Between gateways': 'libs/libp2p/src/main/protobuf/libp2p.proto',
};

export function recordsPage() {
  return ['# Records', 'This page is generated from the protobuf files.', Object.entries(FILES).map(chapter)];
}

function chapter([title, file]) {
  const source = readFileSync(`../${file}`, 'utf8');
  const parsed = protobuf.parse(source, { keepCase: true, alternateCommentMode: true });
  const nameOf = (type) => type.fullName.slice(`.${parsed.package}.`.length);
  const row = (field) => [
    code(field.name),
    field.id,
    (field.repeated ? 'list of ' : '') + (field.resolvedType ? link(nameOf(field.resolvedType)) : code(field.type)),
    field.partOf && !field.partOf.isProto3Optional && code(field.partOf.name),
    prose(field.comment),
  ];
  const section = (type) => [
    `### ${nameOf(type)}`,
    wrap(prose(type.comment)),
    type.values
      ? table(['Value', 'Number', 'Meaning'], Object.entries(type.values)
        .map(([name, number]) => [code(name), `${number}`, prose(type.comments[name])]))
      : table(['Field', 'Number', 'Type', 'One of', 'Meaning'], type.fieldsArray.map(row)),
    type.oneofsArray?.map(({ name, comment }) => comment && wrap(`${code(name)}: ${prose(comment)}`)),
    type.nestedArray?.map(section),
  ];
  return [
    `## ${title}`,
    prose(source.split(/^syntax/m)[0].replace(/^\/\/ ?/gm, '').trim()),
    `The source is [${file.split('/').at(-1)}](../../${file}).`,
    parsed.root.resolveAll().lookup(parsed.package).nestedArray.map(section),
  ];
}
