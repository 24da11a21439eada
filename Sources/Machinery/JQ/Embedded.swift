// Written by `make generate` from the files in Embedded/. Edit those, not this file.
// swift-format-ignore-file

enum Embedded {
    static let `jqPrelude`: String = ###"""
def error(message): message | error;
def halt_error: halt_error(5);
def debug: (["DEBUG:", .] | tojson + "\n" | stderr | empty), .;
def debug(message): (message | debug | empty), .;
def select(condition): if condition then . else empty end;
def map(change): [.[] | change];
def map_values(change): .[] |= change;
def recurse(step; condition): recurse(step | select(condition));
def repeat(step): range(infinite) as $turn | step;
def while(condition; step): select(condition) | recurse(step; condition);
def walk(change): if type == "array" then map(walk(change)) else .[]? |= walk(change) end | change;
def env: $ENV;
def have_literal_numbers: true;
def have_decnum: true;
def abs: if . < 0 then -. end;
def exp10: pow(10; .);
def format($name): if $name == "text" then @text elif $name == "json" then @json elif $name == "csv" then @csv
    elif $name == "tsv" then @tsv elif $name == "html" then @html elif $name == "uri" then @uri elif $name == "sh" then @sh
    elif $name == "base64" then @base64 elif $name == "base64d" then @base64d else error("\($name) is not a valid format") end;
def _only($name): select(type == $name);
def strings: _only("string");
def numbers: _only("number");
def booleans: _only("boolean");
def nulls: _only("null");
def arrays: _only("array");
def objects: _only("object");
def iterables: arrays, objects;
def scalars: select(isempty(iterables));
def values: select(type != "null");
def isfinite: type == "number" and (isinfinite | not);
def finites: select(isfinite);
def normals: select(isnormal);
def keys: keys_unsorted | sort;
def in($whole): . as $key | $whole | has($key);
def inside($whole): . as $part | $whole | contains($part);
def IN(choices): . as $value | any(choices; . == $value);
def IN(items; choices): any(items == choices; .);
def INDEX(items; key): {} + add(items | {(key | tostring): .});
def INDEX(key): INDEX(.[]; key);
def JOIN($table; items; key): items | [., $table[key]];
def JOIN($table; key): [JOIN($table; .[]; key)];
def JOIN($table; items; key; combine): JOIN($table; items; key) | combine;
def range($end): range(0; $end; 1);
def range($start; $end): range($start; $end; 1);
def add(items): [items] | add;
def first: .[0];
def last: .[-1];
def nth($place): .[$place];
def first(items): limit(1; items);
def last(items): [items][-1:][];
def skip($count; items): if $count < 0 then error("skip doesn't support negative count") end
    | foreach items as $item (0; . + 1; select(. > $count) | $item);
def nth($place; items): if $place < 0 then error("nth doesn't support negative indices") end | first(skip($place; items));
def isempty(items): [first(items)] == [];
def any(items; condition): isempty(items | select(condition)) | not;
def any(condition): any(.[]; condition);
def any: any(.);
def all(items; condition): any(items; condition | not) | not;
def all(condition): all(.[]; condition);
def all: all(.);
def flatten($levels): if $levels < 0 then error("flatten depth must not be negative") end
    | map(if $levels > 0 and type == "array" then flatten($levels - 1)[] end);
def flatten: flatten(1000);
def reverse: [.[range(length - 1; -1; -1)]];
def group_by(key): _grouped(map([key]));
def sort_by(key): [_grouped(map([key]))[][]];
def unique_by(key): group_by(key) | map(first);
def unique: sort | unique_by(.);
def min_by(key): sort_by(key) | first;
def max_by(key): sort_by(key) | last;
def min: sort | first;
def max: sort | last;
def transpose: . as $rows | [range(map(length) | max // 0) as $column | $rows | map(.[$column])];
def combinations: reduce .[] as $choices ([[]]; [.[] as $row | $choices[] | $row + [.]]) | .[];
def combinations($count): [limit($count; repeat(.))] | combinations;
def indices($part): if type == "string" and ($part | type) == "string" then explode | .[$part | explode]
    elif type == "array" then .[[$part] | flatten(1)] else .[$part] end;
def index($part): indices($part) | first;
def rindex($part): indices($part) | last;
def to_entries: . as $whole | keys_unsorted | map({key: ., value: $whole[.]});
def from_entries: {} + add(.[] | {(.key // .Key // .name // .Name): (if has("value") then .value else .Value end)});
def with_entries(change): [to_entries[] | change] | from_entries;
def getpath($path): if ($path | type) != "array" then error("Path must be specified as an array") end | reduce $path[] as $key (.; .[$key]);
def setpath($path; $value): getpath($path) = $value;
def delpaths($paths): del(getpath($paths[]));
def paths(condition): path(.[]? | .. | select(condition));
def paths: paths(true);
def pick(places): . as $whole | reduce path(places) as $path (null; getpath($path) = ($whole | getpath($path)));
def join($separator): "" + ([.[] | $separator, (if . == null then "" elif . < [] then tostring else "" + . end)][1:] | add);
def ltrimstr($start): if startswith($start) then .[$start | length:] end;
def rtrimstr($end): if endswith($end) then .[:length - ($end | length)] end;
def trimstr($part): ltrimstr($part) | rtrimstr($part);
def _pair: if type == "array" then . elif type == "string" then [.] else error("\(type) not a string or array") end;
def match($pattern; $flags): _matches($pattern; $flags)[];
def match($pattern): ($pattern | _pair) as [$text, $flags] | match($text; $flags);
def test($pattern; $flags): _matches($pattern; $flags) != [];
def test($pattern): ($pattern | _pair) as [$text, $flags] | test($text; $flags);
def _named: {} + add(.captures[] | select(.name) | {(.name): .string});
def capture($pattern; $flags): match($pattern; $flags) | _named;
def capture($pattern): match($pattern) | _named;
def scan($pattern; $flags): match($pattern; "g" + $flags) | if .captures == [] then .string else [.captures[].string] end;
def scan($pattern): scan($pattern; null);
def _between($found): [0, ($found[] | .offset, .offset + .length), null] as $ends
    | [range(0; $ends | length; 2) as $place | .[$ends[$place]:$ends[$place + 1]]];
def split($pattern; $flags): _between(_matches($pattern; "g" + $flags));
def splits($pattern; $flags): split($pattern; $flags)[];
def splits($pattern): splits($pattern; null);
def sub($pattern; new; $flags): _matches($pattern; $flags) as $found | _between($found) as $kept
    | [$found[] | _named | [new]] as $news | range($news | map(length) | max // 1) as $turn
    | add(range($kept | length) as $place | $kept[$place] + $news[$place][$turn]);
def sub($pattern; new): sub($pattern; new; null);
def gsub($pattern; new; $flags): sub($pattern; new; "g" + $flags);
def gsub($pattern; new): sub($pattern; new; "g");
def fromdateiso8601: strptime("%Y-%m-%dT%H:%M:%SZ") | mktime;
def todateiso8601: strftime("%Y-%m-%dT%H:%M:%SZ");
def fromdate: fromdateiso8601;
def todate: todateiso8601;

"""###
    static let `yqPrelude`: String = ###"""
def keys: keys_unsorted;
def tag: _tag;
def has(key): any(keys_unsorted?[]; . == key);
def kind: if type == "object" then "map" elif type == "array" then "seq" else "scalar" end;
def key: _place | last;
def path: _place;
def documentIndex: $__document;
def document_index: $__document;
def di: $__document;
def strenv($name): $ENV[$name] // "";
def env($name): $ENV[$name] // error("value for env variable '\($name)' not provided in env()") | from_yaml;
def from_yaml: _from_yaml;
def to_yaml: _to_yaml;
def from_json: fromjson;
def to_string: tostring;
def to_number: tonumber;
def upcase: ascii_upcase;
def downcase: ascii_downcase;
def filter(condition): map(select(condition));
def with(place; change): place |= change;
def any_c(condition): any(condition);
def all_c(condition): all(condition);
def pick($keys): . as $whole | reduce ($keys[] | select(in($whole))) as $key ({}; .[$key] = $whole[$key]);
def omit($keys): del(.[$keys[]]);
def sort_keys(places): places |= if type == "object" then to_entries | sort_by(.key) | from_entries end;
def group_by(key): [to_entries | _grouped(map([.value | key])) | sort_by(.[0].key)[] | map(.value)];
def sub($pattern; $new): _replace($pattern; $new);
def unique: unique_by(.);

"""###
}
