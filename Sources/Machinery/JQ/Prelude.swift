/// The functions of jq that are defined in terms of others.
enum Prelude {
    /// By signature.
    static let definitions: [String: Definition] = {
        var (parser, all) = (FilterParser(source), [String: Definition]())
        while let definition = try? parser.definition() { all[definition.signature] = definition }
        return all
    }()

    private static let source = #"""
        def not: . == false or . == null;
        def error(message): message | error;
        def select(condition): if condition then . else empty end;
        def map(change): [.[] | change];
        def map_values(change): .[] |= change;
        def recurse(step): ., (step | recurse(step));
        def recurse: ., (iterables[] | recurse);
        def walk(change): (iterables[] |= walk(change)) | change;
        def env: $ENV;
        def now: $__now;
        def abs: length;
        def _only($name): select(type == $name);
        def strings: _only("string");
        def numbers: _only("number");
        def booleans: _only("boolean");
        def nulls: _only("null");
        def arrays: _only("array");
        def objects: _only("object");
        def iterables: select(. >= []);
        def scalars: select(. < []);
        def values: select(. > null);
        def keys: keys_unsorted | sort;
        def in($whole): . as $key | $whole | has($key);
        def inside($whole): . as $part | $whole | contains($part);
        def IN(choices): . as $value | any(choices; . == $value);
        def range($end): range(0; $end; 1);
        def range($start; $end): range($start; $end; 1);
        def first: .[0];
        def last: .[-1];
        def first(items): limit(1; items);
        def last(items): [items][-1];
        def any(items; condition): [first(items | select(condition))] != [];
        def any(condition): any(.[]; condition);
        def any: any(.);
        def all(items; condition): any(items; condition | not) | not;
        def all(condition): all(.[]; condition);
        def all: all(.);
        def flatten($levels):
            map(if $levels > 0 and type == "array" then flatten($levels - 1)[] end);
        def flatten: flatten(1000);
        def group_by(key): _grouped(map([key]));
        def sort_by(key): [group_by(key)[][]];
        def unique_by(key): group_by(key) | map(first);
        def unique: unique_by(.);
        def min_by(key): sort_by(key) | first;
        def max_by(key): sort_by(key) | last;
        def min: sort | first;
        def max: sort | last;
        def indices($part): (if type == "array" then [$part] | flatten(1) else $part end) as $run
            | . as $whole | [range(length) | select($whole[.:. + ($run | length)] == $run)];
        def index($part): indices($part) | first;
        def to_entries: . as $whole | keys_unsorted | map({key: ., value: $whole[.]});
        def from_entries: {} + (map({"\(.key // .name // .Key // .Name)":
            (if has("Value") then .Value else .value end)}) | add);
        def with_entries(change): [to_entries[] | change] | from_entries;
        def del(places): places |= empty;
        def getpath($path): reduce $path[] as $key (.; .[$key]);
        def setpath($path; $value): getpath($path) = $value;
        def delpaths($paths): del(getpath($paths[]));
        def paths(condition): path(iterables[] | .. | select(condition));
        def paths: paths(true);
        def split($separator): . / $separator;
        def split($pattern; $flags): _between($pattern; "g" + $flags);
        def splits($pattern): split($pattern; "")[];
        def join($separator): "" + ([.[] | $separator, ((values | tostring) // "")][1:] | add);
        def ltrimstr($start): if startswith($start)? // false then .[$start | length:] end;
        def rtrimstr($end): if endswith($end)? // false then .[:length - ($end | length)] end;
        def trim: gsub("^\\s+|\\s+$"; "");
        def match($pattern; $flags): _matches($pattern; $flags)[];
        def match($pattern): match($pattern; "");
        def test($pattern; $flags): _matches($pattern; $flags) != [];
        def test($pattern): test($pattern; "");
        def scan($pattern):
            match($pattern; "g") | if .captures == [] then .string else [.captures[].string] end;
        def sub($pattern; $new; $flags): _between($pattern; $flags) | join($new);
        def sub($pattern; $new): sub($pattern; $new; "");
        def gsub($pattern; $new): sub($pattern; $new; "g");
        def fromdateiso8601: fromdate;
        def todateiso8601: todate;
        """#
}
