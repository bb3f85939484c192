import { readFileSync } from 'node:fs';
import { code, fence, link, prose, table, wrap } from './markdown.js';

const DEVNET = 'http://127.0.0.1:8080';
const api = JSON.parse(readFileSync('openapi.json', 'utf8'));
const all = Object.entries(api.paths).flatMap(([path, { parameters = [], ...methods }]) => (
  Object.entries(methods).map(([method, operation]) => (
    { ...operation, path, method: method.toUpperCase(), parameters: [...parameters, ...operation.parameters ?? []] }
  ))
));
const isForApps = ({ tags }) => tags[0].startsWith('Apps');
const nameOf = (ref) => ref.split('/').at(-1);
const headingOf = ({ method, path }) => `${method} ${path}`;

export const appsPage = () => page(all.filter(isForApps), [
  '# HTTP API for apps',
  api.info.description.trim(),
  '[The calls for operators](http-operators.md) have their own page.',
]);

export const operatorsPage = () => page(all.filter((operation) => !isForApps(operation)), [
  '# HTTP API for operators',
  'These calls inspect and control a network. [The page for apps](http.md) has the others, and explains keys.',
]);

function page(operations, introduction) {
  const common = problemsOf(operations[0])
    .filter(([, name]) => operations.every((each) => problemsOf(each).some(([, other]) => other === name)));
  return [
    introduction,
    wrap(`This page is generated from [the OpenAPI document](../openapi.json). All paths are at the network's one
      address, which is ${code(DEVNET)} on the devnet. Try them there at ${code('/swagger-ui.html')}.`),
    table(['Call', 'Does'], operations.map((each) => [link(headingOf(each)), prose(each.summary)])),
    [...new Set(operations.map(({ tags }) => tags[0]))].map((tag) => [
      `## ${tag}`,
      api.tags.find(({ name }) => name === tag)?.description,
      operations.filter(({ tags }) => tags[0] === tag).map((operation) => section(operation, common)),
    ]),
    '## Problems of every call',
    `Each refusal is a ${link('Problem')}.`,
    table(['Status', 'Problem', 'Meaning'], common),
    '## Types',
    [...schemasIn([operations, api.components.responses])].sort().map(definition),
  ];
}

function section(operation, common) {
  const { summary, description, parameters, requestBody, responses } = operation;
  const successes = Object.entries(responses).filter(([, response]) => !problemNames(response));
  const example = exampleOf(successes[0][1]);
  return [
    `### ${headingOf(operation)}`,
    wrap(prose(`${summary}. ${description ?? ''}`)),
    isForApps(operation) && fence('sh', curl(operation)),
    example && fence('json', example),
    table(['Parameter', 'In', 'Type', 'Required', 'Meaning'], parameters.map((each) => (
      [code(each.name), each.in, typeOf(each.schema), each.required ? 'yes' : 'no', prose(each.description)]
    ))),
    requestBody && `The body is ${bodyOf(requestBody)}.`,
    table(['Status', 'Response or problem', 'Meaning'], [
      ...successes.map(([status, response]) => [status, bodyOf(response), response.description]),
      ...problemsOf(operation).filter(([, name]) => !common.some(([, other]) => other === name)),
    ]),
  ];
}

function curl({ path, parameters, requestBody }) {
  const query = parameters.filter((each) => each.in === 'query' && each.required)
    .map(({ name }) => `${name}={${name}}`);
  const url = [DEVNET + path, query.join('&')].filter(Boolean).join('?').replace(/\{(\w+)}/g, '$$$1');
  return `curl "${url}"${requestBody ? ` --json '${exampleOf(requestBody)}'` : ''}`;
}

function exampleOf({ content }) {
  return JSON.stringify(content?.['application/json']?.example, null, 2);
}

function bodyOf({ content = {} }) {
  return Object.entries(content).map(([media, { schema }]) => {
    if (media === 'text/event-stream') return `server-sent events of ${typeOf(schema.properties.data.contentSchema)}`;
    return media === 'application/json' ? typeOf(schema) : code(media);
  }).join(' or ');
}

function resolved(response) {
  return response.$ref ? api.components.responses[nameOf(response.$ref)] : response;
}

function problemNames(response) {
  return resolved(response).content?.['application/problem+json']?.schema.allOf[1].properties.type.enum
    .map((urn) => code(urn.split(':').at(-1)));
}

/** A response's description joins the titles of its problems. Problems that share a title stay in one row. */
function problemsOf({ responses }) {
  return Object.entries(responses).flatMap(([status, response]) => {
    const names = problemNames(response);
    if (!names) return [];
    const titles = resolved(response).description.split('; ');
    return titles.length === names.length
      ? names.map((name, i) => [status, name, titles[i]])
      : [[status, names.join(', '), titles.join('; ')]];
  });
}

function typeOf(schema) {
  const { $ref, anyOf, oneOf = anyOf, items, additionalProperties, type = 'JSON', pattern, minimum, maximum } = schema;
  if ($ref) return link(nameOf($ref));
  if (oneOf) return oneOf.map(typeOf).join(' or ');
  if (items) return `list of ${typeOf(items)}`;
  if (additionalProperties) return `map of ${typeOf(additionalProperties)}`;
  return [
    schema.enum?.map(code).join(', ') ?? schema.format ?? type,
    pattern && code(pattern),
    minimum !== undefined && `from ${minimum}`,
    maximum !== undefined && `to ${maximum}`,
    `${schema.default ?? ''}` && `(default: ${code(schema.default)})`,
  ].filter(Boolean).join(' ');
}

function schemasIn(json, found = new Set()) {
  for (const [, name] of JSON.stringify(json).matchAll(/#\/components\/schemas\/([^"]+)/g)) {
    if (!found.has(name)) schemasIn(api.components.schemas[name], found.add(name));
  }
  return found;
}

function definition(name) {
  const schema = api.components.schemas[name];
  const row = ([field, each]) => (
    [code(field), typeOf(each), schema.required?.includes(field) ? 'yes' : 'no', prose(each.description)]
  );
  return [
    `### ${name}`,
    prose(schema.description),
    schema.properties
      ? table(['Field', 'Type', 'Required', 'Meaning'], Object.entries(schema.properties).map(row))
      : wrap(typeOf(schema)),
  ];
}
