// Lists each action's parameters in one table, although their types are unions and intersections of other types.
import { readFileSync } from 'node:fs';
import { slug } from 'github-slugger';
import ts from 'typescript';
import { code, fence, oneLine, prose, table, wrap } from './markdown.js';

const GENERATED = ['./generated.js', './openapi.js'];

function parse(module) {
  const file = `../sdk/typescript/src/${module.replace(/js$/, 'ts')}`;
  return ts.createSourceFile(file, readFileSync(file, 'utf8'), ts.ScriptTarget.Latest, true).statements;
}

const index = parse('index.js');
const exported = index.flatMap(({ exportClause }) => exportClause.elements.map(({ name }) => name.text));
const declared = new Map(index
  .map(({ moduleSpecifier }) => moduleSpecifier.text)
  .filter((module) => !GENERATED.includes(module))
  .flatMap(parse)
  .flatMap((statement) => statement.declarationList?.declarations ?? statement)
  .filter((node) => node.name)
  .map((node) => [node.name.text, node]));
const ofKind = (is) => exported.toSorted().map((name) => declared.get(name)).filter((node) => node && is(node));
const types = ofKind(ts.isTypeAliasDeclaration).filter(({ name }) => name.text !== 'SuperblockActions');

export function sdkPage() {
  return [
    '# SDK reference',
    wrap(`This page is generated from the source of ${code('@superblock/sdk')}. [The guide](../apps/sending.md) has whole
      programs. A name with ${code('?')} is optional. ${code('Schemas')} holds [the HTTP API's types](http.md#types).`),
    '## Setting up',
    callable(declared.get('superblockActions')),
    '## Actions',
    declared.get('SuperblockActions').type.members.map(callable),
    '## Functions',
    ofKind(ts.isFunctionDeclaration).filter(({ name }) => name.text !== 'superblockActions').map(callable),
    '## Constants',
    table(['Name', 'Type', 'Meaning'], ofKind(ts.isVariableDeclaration).map(row)),
    wrap(`The contracts' ABIs are ${exported.filter((name) => name.endsWith('Abi')).map(code).join(', ')}.`),
    '## Errors',
    ofKind(ts.isClassDeclaration).map((node) => [head(node), fields(node.members.filter(ts.isPropertyDeclaration))]),
    '## Types',
    types.map((node) => [head(node), formsOf(node.type)?.map(fields) ?? definition(node.type)]),
  ];
}

function callable(node) {
  const tag = (name) => {
    const found = ts.getJSDocTags(node).find(({ tagName }) => tagName.text === name);
    if (!found) throw new Error(`The comment of ${node.name.text} in sdk/typescript/src lacks @${name}.`);
    return found.comment;
  };
  const [first] = node.parameters;
  const forms = ts.isMethodSignature(node) && first ? formsOf(first.type) : [node.parameters];
  return [
    head(node),
    fence('ts', tag('example')),
    wrap(`**Returns** ${tag('returns')}`),
    node.type && `Type: ${typeOf(node.type)}`,
    first && forms.map((form, i) => [i === 0 ? '**Parameters**' : '**Or these**', fields(form)]),
  ];
}

/** Returns the fields of each alternative of an object's type, or nothing for another type. */
function formsOf(type) {
  if (ts.isTypeLiteralNode(type)) return [type.members];
  if (ts.isParenthesizedTypeNode(type)) return formsOf(type.type);
  const alias = declared.get(type.typeName?.text);
  if (alias) return formsOf(alias.type);
  const parts = type.types?.map(formsOf);
  if (!parts?.every(Boolean)) return undefined;
  if (ts.isUnionTypeNode(type)) return parts.flat();
  return parts.reduce((left, right) => left.flatMap((a) => right.map((b) => [...a, ...b])));
}

/** Of two fields with the same name, the later one narrows the earlier. */
function fields(nodes) {
  return table(['Name', 'Type', 'Meaning'], [...new Map(nodes.map((node) => [node.name.text, row(node)])).values()]);
}

function row(node) {
  return [code(node.name.getText() + (node.questionToken ? '?' : '')), typeOf(node.type), commentOf(node)];
}

/** Links a type to the first name in it that has a section. */
function typeOf(type) {
  const text = oneLine(type.getText());
  const own = text.match(/(?<!['.\w])\w+/g).find((word) => types.some(({ name }) => name.text === word));
  const schema = text.match(/Schemas\['(.+?)']/)?.[1];
  if (schema) return `[${code(text)}](http.md#${slug(schema)})`;
  return own ? `[${code(text)}](#${slug(own)})` : code(text);
}

function definition(type) {
  return type.getText().includes('\n') ? fence('ts', type.getText()) : typeOf(type);
}

function head(node) {
  return [`### ${node.name.text}`, wrap(commentOf(node))];
}

function commentOf(node) {
  return prose(ts.getJSDocCommentsAndTags(node)[0]?.comment);
}
