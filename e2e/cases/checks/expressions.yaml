# Expressions, and what a check says about them for this object. A unit test asserts that. The case `an_expression_passes_only_if_the_api_server_agrees` also gives each of them to the API
# server, in an admission policy: it must agree with `passes` and `fails`. In `invalid` and `errors` the check refuses, with these words.
object:
  apiVersion: expressions.example.com/v1
  kind: Sample
  metadata:
    name: sample
    labels: {team: db, example.com/tier: "1"}
  spec:
    replicas: 3
    ratio: 0.5
    paused: false
    cpu: "2"
    maxSurge: 25%
    timeout: 1h30m
    ports: [80, 443]
    zones: [a, b]
    mixed: [1, a]
    empty: []
    limits: {pods: 10}
  status:
    phase: Failed
    started: "2026-01-31T22:00:00Z"
    finished: "2026-01-31T23:10:30.5+01:00"
    conditions:
    - {type: Ready, status: "True", count: 2}
    - {type: Degraded, status: "False", count: 0}

passes:
- object.kind == 'Sample' && object.apiVersion == 'expressions.example.com/v1'
- object.spec.replicas == 3 && object.spec.replicas != 0 && object.spec.replicas == 3.0 && object.spec.replicas == 3u
- object.spec.ratio < 1 && object.spec.replicas > 2.5 && 1 <= 1.0 && 2u >= 1 && 'a' < 'b'
- object.spec.replicas * 2 - 1 == 5 && object.spec.replicas / 2 == 1 && object.spec.replicas % 2 == 1 && -object.spec.ratio < 0.0
- "!object.spec.paused && object.spec.paused == false"
- object.status.phase != null && !(object.status.phase == null)
- object.status.?missing.orValue(null) != 'Failed'
- object.status.?phase.orValue('') == 'Failed' && object.?missing.?phase.orValue('none') == 'none'
- object.status.?phase == optional.of('Failed') && object.status.?missing == optional.none()
- object.status.?phase.hasValue() && object.status.?phase.value() == 'Failed'
- object.?status.phase.orValue('') == 'Failed' && has(object.?status.phase) && !has(object.?missing.phase)
- object.status.?missing.or(object.status.?phase).orValue('') == 'Failed'
- object.metadata.?labels['example.com/tier'].orValue('') == '1' && !object.metadata.labels[?'other'].hasValue()
- object.spec.ports[?0].orValue(0) == 80 && !object.spec.ports[?2].hasValue()
- object.status.?phase.optMap(p, p.size()).orValue(0) == 6 && object.?status.optFlatMap(s, s.?phase).hasValue()
- "[?object.status.?phase, ?object.status.?missing].size() == 1 && {?'a': object.status.?missing}.size() == 0"
- "!optional.ofNonZeroValue('').hasValue() && !optional.ofNonZeroValue(duration('0s')).hasValue()"
- object.status.conditions.exists(c, c.type == 'Ready' && c.status == 'True')
- object.status.conditions.exists(c, c.missing == 1 || c.type == 'Degraded')
- object.status.conditions.all(c, c.count >= 0) && object.status.conditions.exists_one(c, c.count == 0)
- object.status.conditions.filter(c, c.count > 0).map(c, c.type) == ['Ready']
- object.status.conditions.map(c, c.count > 0, c.type.size()) == [5]
- object.?status.?conditions.orValue([]).exists(c, c.type == 'Ready') && object.?missing.orValue({}).size() == 0
- object.metadata.labels.exists(key, key == 'team') && 'team' in object.metadata.labels
- object.status.phase in ['Failed', 'Error'] && 443 in object.spec.ports && !(1 in object.spec.empty)
- object.spec.replicas in [object.spec.replicas, object.spec.limits.pods] && object.status.phase in [string(object.spec.cpu), 'Failed']
- "object.spec.ports == [80, 443] && object.spec.ports != [] && object.spec.limits == {'pods': 10} && [[1], []].size() == 2"
- object.spec.ports + object.spec.ports == [80, 443, 80, 443] && 'x' + object.spec.cpu == 'x2'
- "type(object.spec.maxSurge) == string ? object.spec.maxSurge == '25%' : object.spec.maxSurge == 1"
- type(object.spec.maxSurge) != int || object.spec.maxSurge == 1
- type(object.spec.ports) == list && type(object.spec) == map && type(object.spec.ratio) == double && type(null) == null_type
- int(object.spec.cpu) == 2 && double(object.spec.cpu) == 2.0 && uint(object.spec.cpu) == 2u && string(object.spec.replicas) == '3'
- bool('true') && string(bytes('a')) == 'a' && size(b'ab') == 2 && dyn(1) == 1.0 && string(object.spec.ratio) == '0.5'
- object.status.phase.startsWith('F') && object.status.phase.endsWith('d') && object.status.phase.contains('ail')
- object.status.phase.matches('^F[a-z]+$') && matches(object.status.phase, 'ail') && size('é') == 1
- object.status.phase.lowerAscii().upperAscii() == 'FAILED' && ' a '.trim() == 'a' && 'abc'.charAt(1) == 'b'
- "'abab'.indexOf('b') == 1 && 'abab'.indexOf('b', 2) == 3 && 'abab'.lastIndexOf('a') == 2 && 'abab'.lastIndexOf('a', 1) == 0"
- "'aa'.replace('a', 'b') == 'bb' && 'aa'.replace('a', 'b', 1) == 'ba' && 'abc'.substring(1) == 'bc' && 'abc'.substring(1, 2) == 'b'"
- "'a,b'.split(',') == object.spec.zones && 'a,b'.split(',', 1) == ['a,b'] && object.spec.zones.join() + ['a', 'b'].join('-') == 'aba-b'"
- "'%s has %d'.format([object.kind, 3]) == 'Sample has 3' && strings.quote('a').size() == 3"
- object.spec.ports.sum() == 523 && object.status.conditions.map(c, c.count).sum() == 2 && object.spec.empty.sum() == 0
- "[0.5, 1.0].sum() == 1.5 && [duration('1m'), duration('30s')].sum() == duration('90s')"
- sets.contains(object.spec.zones, ['b']) && sets.contains(object.spec.zones, []) && sets.intersects(object.spec.zones, ['b', 'c'])
- sets.equivalent(object.spec.zones, ['b', 'a', 'a']) && !sets.intersects(object.spec.zones, [])
- timestamp(object.status.finished) > timestamp(object.status.started)
- timestamp(object.status.finished) - timestamp(object.status.started) == duration('10m30.5s')
- timestamp(object.status.started) + duration('1h') == timestamp('2026-02-01T00:00:00+01:00')
- duration('1h') + timestamp(object.status.started) - duration('60m') == timestamp(object.status.started)
- duration(object.spec.timeout) == duration('1.5h') && duration('1h') - duration('2h') == duration('-1h') && duration('0') < duration('1ns')
- duration('1s1h') == duration('3601s') && duration('.5h') == duration('30m')
- duration(object.spec.timeout).getHours() == 1 && duration('-90s').getMinutes() == -1 && duration('1m1500ms').getSeconds() == 61
- int(timestamp('1970-01-01T00:01:00Z')) == 60 && int(timestamp('1969-12-31T23:59:59.5Z')) == -1

fails:
- object.status.phase != 'Failed'
- object.status.?phase.orValue('') != 'Failed'
- object.status.?phase != optional.of('Failed')
- object.spec.replicas != 3.0
- object.spec.cpu == '2000m'
- object.status.phase == null
- has(object.status.missing)
- "!(object.status.phase in ['Failed'])"
- object.spec.ports == [443, 80]
- object.status.conditions.all(c, c.status == 'True')
- object.spec.empty.exists(x, true)
- object.spec.missing == 1 && false
- sets.contains(object.spec.zones, ['a', 'c'])
- sets.equivalent(object.spec.zones, ['a'])
- sets.intersects(object.spec.zones, ['c'])
- object.spec.ports.sum() < 523
- timestamp(object.status.finished) - timestamp(object.status.started) > duration('11m')

invalid:
# The API server orders these strings by their characters, which nobody means.
- ["object.spec.cpu > '10'", "so '32' is less than '4'"]
- ["'8Gi' >= object.spec.cpu", "cannot order quantities"]
# An optional is not its value.
- ["object.status.?phase != 'Failed'", "column 22: object.status.?phase is an optional, not its value: write object.status.?phase.orValue('')"]
- ["!('Failed' == object.?status.?phase)", "write object.?status.?phase.orValue('')"]
- ["object.?status.phase != 'Failed'", "write object.?status.?phase.orValue('')"]
- ["object.metadata.labels[?'example.com/tier'] != '1'", "write object.metadata.labels[?'example.com/tier'].orValue('')"]
- ["object.spec.?replicas != 0", "write object.spec.?replicas.orValue(0)"]
- ["object.spec.?paused != true", "write object.spec.?paused.orValue(false)"]
- ["object.status.?missing != null", "write object.status.?missing.hasValue()"]
- ["object.status.?phase != object.spec.cpu", "write object.status.?phase.orValue(DEFAULT)"]
- ["!(object.status.?phase in ['Failed'])", "write object.status.?phase.orValue('')"]
- ["!(object.status.?phase in object.spec.zones)", "is an optional"]
- ["!('a' in object.spec.?zones)", "write object.spec.?zones.orValue([])"]
- ["object.status.conditions.all(c, c.?status != 'False')", "write c.?status.orValue('')"]
- ["object.status.?conditions.all(c, true)", "write object.status.?conditions.orValue([])"]
- ["true || object.status.?phase != 'Failed'", "is an optional"]
- ["true || object.spec.?paused", "write object.spec.?paused.orValue(false)"]
- ["object.spec.?paused", "write object.spec.?paused.orValue(false)"]
- ["(true ? object.status.?phase : object.spec.cpu) != 'Failed'", "is an optional"]
- ["object.status.?phase.optMap(p, p.size()) != 6", "an optional is not its value: add .orValue(0)"]
- ["[object.status.?phase] != ['Failed']", "cannot compare list(optional(dyn)) with list(string)"]
- ["dyn(object.status.?phase) != 'Failed'", "is an optional"]
- ["object.status.phase.orValue('') != ''", "orValue needs an optional"]
# Types that differ for every object.
- ["1 != '1'", "cannot compare int with string"]
- ["size(object.spec.ports) != '0'", "cannot compare int with string"]
- ["size(object.spec.ports) == 2.0", "cannot compare int with double"]
- ["object.spec.replicas + 1 != '4'", "cannot compare int with string"]
- ["object.status.phase.lowerAscii() != null", "cannot compare string with null"]
- ["has(object.status) != 'false'", "cannot compare bool with string"]
- ["type(object.spec.cpu) != 'string'", "cannot compare type with string"]
- ["!(size(object.spec.ports) in ['2'])", "cannot compare int with list(string)"]
- ["['a'].all(x, x != 1)", "cannot compare string with int"]
- ["object.spec.ports.map(p, string(p)) != [80]", "cannot compare list(string) with list(int)"]
- ["!sets.intersects([1], ['1'])", "cannot compare list(int) with list(string)"]
- ["timestamp(object.status.started) != '2026-01-31T22:00:00Z'", "cannot compare timestamp with string"]
- ["true || duration('1s') > 0", "cannot compare duration with int"]
- ["(true ? 1 : 'a') == 1", "two values of the same type"]
- ["object.spec.replicas in [3, '3']", "all items need the same type, but string follows int"]
- ["object.status.phase in [object.spec.cpu, 'Failed']", "convert the field"]
- ["{'a': 1, 'b': 'c'}.size() == 2", "all items need the same type"]
- ["true || 1", "|| does not take (bool, int)"]
- ["true || 1 + 1.0 == 2.0", "+ does not take (int, double)"]
- ["true || 'a'.startsWith(1)", "startsWith does not take (string, int)"]
- ["true || 'a'.size == 1", "the type string has no fields"]
- ["true || 'a'.all(x, true)", "a loop needs a list or a map"]
- ["size(object.spec.ports)", "must be true or false"]
# Texts that cannot be read.
- ["true || duration('1d') > duration('1h')", "a duration looks like"]
- ["duration('1h30') >= duration('1h')", "a duration looks like"]
- ["duration('1 hour') >= duration('1h')", "a duration looks like"]
- ["duration('3000000h') >= duration('1h')", "a duration looks like"]
- ["timestamp('2026-01-31') < timestamp(object.status.started)", "a timestamp looks like"]
- ["timestamp('2026-01-01 00:00:00Z') < timestamp(object.status.started)", "a timestamp looks like"]
- ["timestamp('2016-12-31T23:59:60Z') < timestamp(object.status.started)", "a timestamp looks like"]
- ["true || object.status.phase.matches('(')", "the regular expression cannot be read"]
- ["true || int('a') == 1", "cannot be converted"]
# Functions that checks do not have.
- ["quantity(object.spec.cpu).isGreaterThan(quantity('1'))", "there is no function isGreaterThan in checks"]
- ["isQuantity(object.spec.cpu)", "there is no function isQuantity in checks"]
- ["object.spec.ports.max() == 443", "there is no function max in checks"]
- ["object.spec.ports.isSorted()", "there is no function isSorted in checks"]
- ["[1].indexOf(1) == 0", "indexOf does not take (list(int), int)"]
- ["lists.range(2) == [0, 1]", "there is no function lists.range in checks"]
- ["object.status.phase.find('a') == 'a'", "there is no function find in checks"]
- ["'ab'.reverse() == 'ba'", "there is no function reverse in checks"]
- ["isURL('https://example.com')", "there is no function isURL in checks"]
- ["isIP('192.0.2.1')", "there is no function isIP in checks"]
- ["isSemver('1.2.3')", "there is no function isSemver in checks"]
- ["object.spec.ports.all(i, p, p > i)", "all takes one variable"]
- ["timestamp(object.status.started).getFullYear() == 2026", "there is no function getFullYear in checks"]
- ["timestamp(object.status.started).getHours() == 22", "getHours does not take (timestamp)"]
- ["string(duration('1m')) == '60s'", "string does not take (duration)"]
- ["now() > timestamp(object.status.started)", "there is no function now in checks"]
- ["object.spec.ports.existsOne(p, p == 80)", "column 19: write exists_one"]
- ["sum(object.spec.ports) > 0", "write x.sum("]
- ["object.spec.cpu.int() > 0", "write int(x)"]

errors:
# Types that differ for this object.
- ["object.spec.replicas != '0'", "cannot compare int with string"]
- ["object.spec.cpu != 0", "cannot compare string with int"]
- ["object.spec.paused != 'true'", "cannot compare bool with string"]
- ["object.status.conditions != 'Failed'", "cannot compare list with string"]
- ["object.spec.replicas != object.spec.cpu", "cannot compare int with string"]
- ["!(object.spec.replicas == '0')", "cannot compare int with string"]
- ["object.spec.?replicas.orValue('') != '0'", "cannot compare int with string"]
- ["object.spec.?replicas != optional.of('0')", "cannot compare int with string"]
- ["object.status.started != timestamp('2026-01-31T22:00:00Z')", "cannot compare string with google.protobuf.Timestamp"]
- ["!(object.spec.replicas in ['0', '3'])", "cannot compare int with string"]
- ["!('80' in object.spec.ports)", "cannot compare string with int"]
- ["1 in object.spec.mixed", "cannot compare int with string"]
- ["!(1 in object.metadata.labels)", "cannot compare int with string"]
- ["'a' in object.status.phase || true", "cannot compare string with the items of a string"]
- ["object.spec.ports != ['80']", "cannot compare int with string"]
- ["[object.spec.ports] != [['80', '443']]", "cannot compare int with string"]
- ["object.spec.limits != {'pods': '10'}", "cannot compare int with string"]
- ["object.spec.limits != {1: 10}", "cannot compare string with int"]
- ["!sets.intersects(object.spec.ports, ['80'])", "cannot compare int with string"]
- ["!sets.contains(object.spec.ports, ['80'])", "cannot compare string with int"]
- ["!sets.equivalent(object.spec.ports, ['80'])", "cannot compare int with string"]
- ["sets.contains(object.metadata.labels, ['team'])", "cannot compare list with map"]
- ["object.spec.replicas == '0' || true", "cannot compare int with string"]
- ["object.spec.replicas > 'none' || true", "cannot compare int with string"]
- ["!(object.spec.replicas == '3' && false)", "cannot compare int with string"]
- ["object.spec.replicas == '3' ? false : true", "cannot compare int with string"]
- ["(object.spec.paused ? object.spec.cpu : object.spec.replicas) != '3'", "cannot compare int with string"]
- ["object.status.conditions.all(c, c.status != false)", "cannot compare string with bool"]
- ["!object.status.conditions.exists(c, c.status == false)", "cannot compare string with bool"]
- ["object.spec.mixed.exists(x, x == 'a')", "cannot compare int with string"]
- ["!object.status.conditions.exists_one(c, c.count == '0')", "cannot compare int with string"]
- ["object.status.conditions.filter(c, c.count == '0').size() == 0", "cannot compare int with string"]
- ["!(true in object.spec.ports.map(p, p == '80'))", "cannot compare int with string"]
# Values that do not fit.
- ["object.status.missing != 'Failed'", "the field missing is missing"]
- ["object.status.conditions.?type.orValue('') != 'Degraded'", "(list, string)"]
- ["object.?status.conditions.type.orValue('') != 'Degraded'", "(list, string)"]
- ["!has(object.?status.conditions.type)", "(list, string)"]
- ["object.status.phase.?name.orValue('') != 'Failed'", "(string, string)"]
- ["!object.metadata.labels[?1].hasValue()", "(map, int)"]
- ["size(object.spec.zones + object.metadata.labels) > 0", "(list, map)"]
- ["object.spec.zones.sum() != ''", "(list(string))"]
- ["object.spec.mixed.sum() > 0", "does not fit"]
- ["object.spec.replicas + object.spec.ratio > 0", "does not fit"]
- ["object.spec.replicas * 9223372036854775807 != 0", "does not fit"]
- ["timestamp(object.status.phase) != timestamp(object.status.started)", "a value does not fit timestamp"]
- ["duration(object.spec.cpu) != duration('0s')", "a value does not fit duration"]
- ["timestamp('0001-01-01T00:00:00Z') - duration('1s') < timestamp(object.status.started)", "a value does not fit -"]
